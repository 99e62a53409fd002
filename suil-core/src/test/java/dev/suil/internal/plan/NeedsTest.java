package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.GroupsSource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.LocalUsers;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.base.Accounts;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.CommandCheck;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.internal.types.base.CommandOutput;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.Ident;
import dev.suil.internal.types.base.Mounts;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.internal.types.database.DatabaseEntries;
import dev.suil.internal.types.database.DatabaseRemoval;
import dev.suil.internal.types.database.MariadbDatabaseType;
import dev.suil.internal.types.database.PostgresqlDatabaseType;
import dev.suil.internal.types.database.PostgresqlPort;
import dev.suil.internal.types.database.PostgresqlUserType;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.network.CertificateCheck;
import dev.suil.internal.types.network.Certificates;
import dev.suil.internal.types.network.FirewallDefault;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.SelfSignedCertificate;
import dev.suil.internal.types.packages.AptPackages;
import dev.suil.internal.types.packages.AptUnlisted;
import dev.suil.internal.types.packages.AptVersions;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.service.OpenRcService;
import dev.suil.internal.types.service.OpenRcServiceResource;
import dev.suil.internal.types.service.OpenRcServices;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.source.GitTrees;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.AlternativeType;
import dev.suil.internal.types.system.Alternatives;
import dev.suil.internal.types.system.LocaleResource;
import dev.suil.internal.types.system.Locales;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.internal.types.system.Sysctls;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes that are found before an apply: a prerequisite is neither on the node nor declared earlier. */
class NeedsTest {

    private static final Set<String> FOLDERS = Set.of(
            "/etc",
            "/etc/systemd/system",
            "/etc/init.d",
            "/srv",
            "/srv/tree",
            "/dev",
            "/usr",
            "/usr/bin",
            "/opt",
            "/home");
    private static final Attributes ANY = Attributes.ANY;
    private static final List<SshKey> KEY = List.of(new SshKey("AAAAx", "ssh-ed25519 AAAAx"));
    private static final Origin PLACE = new Origin("modules/m/module.yaml", 2, 3);

    /** @param earlier the earlier declaration that fixes the mistake; null if only the node can provide it */
    record Mistake(Resource resource, String why, @Nullable Resource earlier) {
        @Override
        public String toString() {
            return resource.id() + ": " + why;
        }
    }

    static List<Mistake> mistakes() {
        return List.of(
                new Mistake(file("/no/such/f", ANY), "the directory /no/such does not exist", directory("/no/such")),
                new Mistake(
                        LinkResource.of("/etc/none/l", "/x"),
                        "the directory /etc/none does not exist",
                        directory("/etc/none/deeper")),
                new Mistake(
                        file("/etc/f", new Attributes("ann", null, null)),
                        "the user 'ann' does not exist",
                        user("ann")),
                new Mistake(
                        DirectoryResource.of("/srv/d", new Attributes(null, "web", null)),
                        "the group 'web' does not exist",
                        group("web", null)),
                new Mistake(file("/home/ann/.profile", ANY), "the directory /home/ann does not exist", user("ann")),
                new Mistake(member("ann", "adm", null), "the group 'adm' does not exist", group("adm", null)),
                new Mistake(member("bob", null, 1000L), "the uid 1000 belongs to another user", null),
                new Mistake(group("new", 1000L), "the gid 1000 belongs to another group", null),
                new Mistake(
                        new GroupResource("taken", Optional.empty(), false, true),
                        "it is the primary group of a user",
                        null),
                new Mistake(
                        new AuthorizedKeyResource("ann", KEY, false, false),
                        "the user 'ann' does not exist",
                        user("ann")),
                new Mistake(
                        new KnownHostResource(new KeyFile("root", "/etc/none/hosts"), "git", KEY),
                        "the directory /etc/none does not exist",
                        directory("/etc/none")),
                new Mistake(
                        PackageResource.of("debian", List.of("curl"), new PackageState.Version("99")),
                        "no package index has version 99 of curl",
                        null),
                new Mistake(
                        new SystemdServiceResource("nosuch", true, null, null),
                        "the unit nosuch.service does not exist",
                        file("/etc/systemd/system/nosuch.service", ANY)),
                new Mistake(
                        new OpenRcServiceResource("nosuch", null, true),
                        "the service nosuch does not exist",
                        file("/etc/init.d/nosuch", ANY)),
                new Mistake(
                        new MountResource("/srv/m", "/dev/nosuch /srv/m ext4 defaults 0 0", true),
                        "/dev/nosuch does not exist",
                        null),
                new Mistake(
                        new MountResource("/srv/m", "/srv/data /srv/m none bind 0 0", true),
                        "/srv/data does not exist",
                        directory("/srv/data")),
                new Mistake(
                        new MountResource("/srv/m", "UUID=12-34 /srv/m ext4 defaults 0 0", null),
                        "no device has UUID=12-34",
                        null),
                new Mistake(
                        new SwapResource("/srv/swap", "/srv/swap none swap defaults 0 0", true),
                        "/srv/swap does not exist",
                        file("/srv/swap", ANY)),
                new Mistake(new SysctlResource("vm/nosuch", "1"), "the kernel has no setting vm.nosuch", null),
                new Mistake(
                        new AlternativeType("nosuch", Optional.of("/bin/ed")),
                        "the host has no alternatives for nosuch",
                        null),
                new Mistake(
                        new AlternativeType("editor", Optional.of("/bin/nosuch")),
                        "/bin/nosuch is not one of the alternatives for editor",
                        null),
                new Mistake(
                        new GitResource("/srv/tree", "https://x/y", "v2", false, false),
                        "files in /srv/tree were changed by hand; force: true overwrites them",
                        null),
                new Mistake(
                        new GitResource(
                                "/srv/new",
                                "git@x:y",
                                "v2",
                                false,
                                true,
                                new GitResource.Fetch(0, true, "/etc/key", false),
                                Set.of()),
                        "ssh is not installed; /etc/key does not exist",
                        null),
                new Mistake(
                        command(new Command(List.of("/usr/bin/build", "--all"), false), null),
                        "/usr/bin/build does not exist",
                        file("/usr/bin/build", ANY)),
                new Mistake(
                        command(new Command(List.of("build --all"), true), null),
                        "build is not installed",
                        file("/usr/bin/build", ANY)),
                new Mistake(
                        command(new Command(List.of("x=1; true"), true), "/srv/app"),
                        "/srv/app does not exist",
                        directory("/srv/app")),
                new Mistake(
                        new WaitForResource(
                                new ResourceId("http", "http://x/"),
                                new Command(List.of("x"), true),
                                5,
                                List.of("curl", "wget")),
                        "curl or wget is not installed",
                        file("/usr/bin/curl", ANY)),
                new Mistake(new FirewallDefault("drop"), "nft is not installed", file("/usr/bin/nft", ANY)),
                new Mistake(new FirewallRules("db", Bytes.of("x"), true, false), "everyone can use these ports", null),
                new Mistake(
                        new CertificateCheck("/etc/site.pem", 30),
                        "it must be valid for 30 more days, but there is no certificate",
                        file("/etc/site.pem", ANY)),
                new Mistake(
                        new SelfSignedCertificate("/etc/a.pem", "/etc/a.key", List.of("a"), 1, 2, ANY),
                        "openssl is not installed",
                        file("/usr/bin/openssl", ANY)),
                new Mistake(
                        FileResource.fetched("/etc/f", "https://x/f", "sha256:" + "0".repeat(64), ANY),
                        "curl or wget is not installed",
                        null),
                new Mistake(
                        FileResource.fetched("/etc/f", "file:///usr/bin/f", "", ANY),
                        "/usr/bin/f does not exist",
                        file("/usr/bin/f", ANY)),
                new Mistake(
                        FileResource.fetched("/etc/f", "https://x/f", "sha256:https://x/SUMS", ANY),
                        "https://x/SUMS cannot be read, or has no sha256 of f",
                        null),
                new Mistake(
                        new LocaleResource("xx_XX.UTF-8", false, false),
                        "the node does not support the locale xx_XX.UTF-8",
                        null),
                new Mistake(role("report", "readers"), "the role 'readers' does not exist", role("readers", null)),
                new Mistake(database("shop", "ann"), "the role 'ann' does not exist", role("ann", null)),
                new Mistake(
                        new MariadbDatabaseType(
                                "shop", Optional.empty(), Optional.empty(), new DatabaseRemoval(false, false)),
                        "MariaDB does not answer on its socket: install and start it first",
                        null),
                new Mistake(
                        new FileResource(
                                "/etc/f", Bytes.of(""), ANY, false, new Command(List.of("check -c %s"), true), false),
                        "check is not installed",
                        file("/usr/bin/check", ANY)));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void missingPrerequisiteIsReportedWithItsLocation(Mistake mistake) {
        NodePlan plan = plan(mistake.resource(), file("/etc/other", ANY));

        assertThat(plan.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.message())
                    .startsWith(mistake.resource().id() + " would fail: ")
                    .contains(mistake.why());
            assertThat(problem.place()).isEqualTo(PLACE);
        });
        assertThat(plan.certain()).containsExactly(file("/etc/other", ANY).id());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void prerequisiteMayBeDeclaredEarlierOrComeFromAPackage(Mistake mistake) {
        if (mistake.earlier() != null) {
            assertThat(plan(mistake.earlier(), mistake.resource()).problems()).isEmpty();
        }
        Resource any = PackageResource.of("debian", List.of("new"), new PackageState.Present());
        assertThat(plan(any, mistake.resource()).problems()).isEmpty();
    }

    @Test
    void allMistakesOfARunAreReportedTogether() {
        Resource[] all = mistakes().stream()
                .filter(mistake ->
                        !mistake.resource().id().toString().matches("(mount /srv/m|file /etc/f|command build)"))
                .map(Mistake::resource)
                .toArray(Resource[]::new);

        assertThat(plan(all).problems()).hasSizeGreaterThanOrEqualTo(14);
    }

    @Test
    void oneMistakeIsReportedOnce() {
        assertThat(plan(member("ann", "nosuch", null), file("/home/ann/.profile", new Attributes("ann", "ann", null)))
                        .problems())
                .extracting(Problem::message)
                .containsExactly("user ann would fail: the group 'nosuch' does not exist");
    }

    @Test
    void anOptionalResourceIsLeftOutWithAWarning() {
        DeclaredResource optional = new DeclaredResource(file("/no/such/f", ANY), List.of(), true, PLACE);

        NodePlan plan = plan(List.of(optional));

        assertThat(plan.problems()).isEmpty();
        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.warnings()).hasSize(1);
    }

    @Test
    void folderUnderALinkIsNotReportedAsMissing() {
        Resource link = LinkResource.of("/srv/current", "/srv/releases/2");

        assertThat(plan(link, file("/srv/current/conf/f", ANY)).problems()).isEmpty();
    }

    /** Archives, Git trees and mounts create missing parent folders, as a {@code directory} resource does. */
    @Test
    void newFolderMayHaveMissingParents() {
        for (Resource made : List.of(
                directory("/opt/app/new"),
                new ArchiveResource(
                        "/opt/app/new",
                        null,
                        Bytes.of("x"),
                        "sha256:" + "0".repeat(64),
                        ANY,
                        new Unpacking("tar", 0, List.of(), List.of())),
                new GitResource("/opt/app/new", "https://x/y", "v2", false, false),
                new MountResource("/opt/app/new", "tmpfs /opt/app/new tmpfs defaults 0 0", true))) {
            NodePlan plan = plan(made, new LinkResource("/opt/app/current", "new", false), file("/opt/app/new/x", ANY));
            assertThat(plan.problems().toString()).doesNotContain("declare a directory");
        }
    }

    @Test
    void unchangedResourceHasNoPrerequisites() {
        assertThat(plan(FileResource.absent("/no/such/f")).problems()).isEmpty();
        assertThat(plan(new SystemdServiceResource("nosuch", false, false, null))
                        .problems())
                .isEmpty();
        assertThat(plan(file("/etc/f", new Attributes("4242", "4242", null))).problems())
                .isEmpty();
    }

    @Test
    void usersAndGroupsRequireUseradd() {
        for (Resource resource : List.of(user("ann"), new UserAbsent("ann", false), group("web", null))) {
            assertThat(resource.needs()).anySatisfy(need -> {
                Map<Fact<?, ?>, Object> missing = new HashMap<>();
                need.reads().forEach(fact -> missing.put(fact, false));
                assertThat(need.missing()).startsWith("useradd is not installed");
                assertThat(need.isMet(Facts.of(missing), Set.of())).isFalse();
            });
        }
    }

    private static NodePlan plan(Resource... resources) {
        List<DeclaredResource> declared = new ArrayList<>();
        for (Resource resource : resources) {
            declared.add(new DeclaredResource(resource, List.of(), PLACE));
        }
        return plan(declared);
    }

    private static NodePlan plan(List<DeclaredResource> declared) {
        Desired desired = Desired.open("m", new Declarations(declared, Map.of()));
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        desired.reads().forEach(fact -> facts.put(fact, answer(fact)));
        desired.needs().forEach(fact -> facts.put(fact, answer(fact)));
        return Planner.plan(List.of(desired), Facts.of(facts), Set.of());
    }

    /**
     * Simulates a node that has a few folders, one user and group with ID 1000, curl, and a tree that was changed by
     * hand.
     */
    private static Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (key instanceof FileKey file) {
            return FOLDERS.contains(file.path())
                    ? of(FileState.Type.DIRECTORY)
                    : file.path().equals("/etc/locale.gen")
                            ? of(FileState.Type.FILE).withContent(Bytes.of(""))
                            : FileState.ABSENT;
        } else if (key instanceof Accounts.Key account) {
            return account.account().equals("1000")
                    ? new Accounts.Entry("taken", "1000")
                    : account.account().equals("root") ? new Accounts.Entry("root", "0") : Accounts.Entry.NONE;
        } else if (key instanceof CommandCheck && key.toString().startsWith("useradd")) {
            return true;
        } else if (fact.source() instanceof AptPackages) {
            return new PackageStatus(
                    key.toString().equals("curl"), key.toString().equals("curl") ? "7" : null, null, null);
        } else if (fact.source() instanceof Alternatives) {
            return key.equals("editor")
                    ? new Alternatives.Group("auto", List.of("/bin/ed"))
                    : Alternatives.Group.ABSENT;
        } else if (key instanceof DatabaseEntries.Question question) {
            boolean answers = question.server().product().equals("postgresql");
            return answers ? DatabaseEntries.Entry.ABSENT : DatabaseEntries.Entry.MISSING;
        } else if (fact.source() instanceof GroupsSource) {
            return key.equals("taken") ? new GroupsSource.Group(true, 1000L) : GroupsSource.Group.ABSENT;
        }
        return Objects.requireNonNull(Map.<Class<?>, Object>ofEntries(
                        Map.entry(SystemdUnits.class, SystemdUnit.NOT_FOUND),
                        Map.entry(OpenRcServices.class, new OpenRcService("", List.of())),
                        Map.entry(UsersSource.class, UserAccount.ABSENT),
                        Map.entry(LocalUsers.class, List.of(Map.of("name", "taken", "gid", 1000L))),
                        Map.entry(Sysctls.class, Sysctls.Setting.ABSENT),
                        Map.entry(Mounts.class, Mounts.State.NOTHING),
                        Map.entry(GitTrees.class, new GitTrees.Tree("https://x/y", "a", "b", "", List.of("f"))),
                        Map.entry(SshFiles.class, SshFiles.Content.NONE),
                        Map.entry(CommandChecks.class, false),
                        Map.entry(CommandOutput.class, CommandOutput.Output.NONE),
                        Map.entry(Certificates.class, Certificates.Certificate.NONE),
                        Map.entry(DpkgInterrupted.class, false),
                        Map.entry(AptUnlisted.class, false),
                        Map.entry(AptVersions.class, false),
                        Map.entry(Locales.class, false))
                .get(fact.source().getClass()));
    }

    private static FileState of(FileState.Type type) {
        Ident root = new Ident("root", 0L);
        return new FileState(type, 0755, root, root, 0, null, null, null);
    }

    private static FileResource file(String path, Attributes attributes) {
        return FileResource.of(path, Bytes.of("x"), attributes);
    }

    private static Resource directory(String path) {
        return DirectoryResource.of(path, ANY);
    }

    private static Resource user(String name) {
        return UserResource.of(name);
    }

    private static Resource member(String name, @Nullable String group, @Nullable Long uid) {
        return new UserResource(
                name,
                uid,
                null,
                group == null ? Set.of() : Set.of(group),
                false,
                null,
                null,
                null,
                null,
                new UserResource.Create(true, false));
    }

    private static Resource role(String name, @Nullable String memberOf) {
        return new PostgresqlUserType(
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(memberOf).map(List::of),
                Optional.empty(),
                new PostgresqlPort(Optional.empty(), Optional.empty()),
                false);
    }

    private static Resource database(String name, String owner) {
        Optional<String> none = Optional.empty();
        return new PostgresqlDatabaseType(
                name,
                Optional.of(owner),
                none,
                none,
                Optional.empty(),
                new PostgresqlPort(Optional.empty(), Optional.empty()),
                new DatabaseRemoval(false, false));
    }

    private static Resource group(String name, @Nullable Long gid) {
        return new GroupResource(name, Optional.ofNullable(gid), false, false);
    }

    private static Resource command(Command command, @Nullable String folder) {
        return new CommandResource(
                String.join(" ", command.words()), command, "/srv/made", null, null, folder, null, null);
    }
}
