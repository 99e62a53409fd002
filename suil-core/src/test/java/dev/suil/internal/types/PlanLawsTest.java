package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.Expiry;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.base.Accounts;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.internal.types.base.Fetched;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FollowedFiles;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.internal.types.database.DatabaseRemoval;
import dev.suil.internal.types.database.MariadbDatabaseType;
import dev.suil.internal.types.database.MariadbUserType;
import dev.suil.internal.types.database.PostgresqlDatabaseType;
import dev.suil.internal.types.database.PostgresqlPort;
import dev.suil.internal.types.database.PostgresqlUserType;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.BlockResource;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.edit.LineRewrite;
import dev.suil.internal.types.edit.ReplaceEdit;
import dev.suil.internal.types.edit.ReplaceResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.network.CertificateCheck;
import dev.suil.internal.types.network.FirewallDefault;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.SelfSignedCertificate;
import dev.suil.internal.types.packages.Apt;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.packages.IndexFields;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.packages.RepositoryKey;
import dev.suil.internal.types.packages.RepositoryResource;
import dev.suil.internal.types.packages.RestartResource;
import dev.suil.internal.types.packages.UpgradeResource;
import dev.suil.internal.types.service.CronResource;
import dev.suil.internal.types.service.OpenRcServiceResource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.AlternativeType;
import dev.suil.internal.types.system.HostnameResource;
import dev.suil.internal.types.system.LocaleResource;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.internal.types.system.TimezoneResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.PlanException;
import dev.suil.resource.Resource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Properties that hold for every resource, whatever its type and the node's state. */
@Tag("slow")
class PlanLawsTest {

    /** These resources declare no desired state, so there is nothing to force. */
    private static final Set<Resource> UNASKED = Set.of(
            new SystemdServiceResource("nginx", null, null, null), new OpenRcServiceResource("nginx", null, null));

    @Property(tries = 5000, edgeCases = EdgeCasesMode.NONE)
    void thePredictedStateNeedsNoChange(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), false);
        Facts then = any.facts().with(plan.predicted());
        assertThat(any.resource().plan(then, false)).isEqualTo(Plan.nothing());
    }

    @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
    void thePredictedStateOfAForcedRunNeedsNoChange(@ForAll("cases") States.Case any) {
        Facts then = any.facts().with(any.resource().plan(any.facts(), true).predicted());
        assertThat(any.resource().plan(then, false)).isEqualTo(Plan.nothing());
    }

    @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
    void planHasOperationsIfAndOnlyIfItHasDifferences(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), false);
        assertThat(plan.operations().isEmpty()).isEqualTo(plan.changes().isEmpty());
        if (plan.operations().isEmpty()) {
            assertThat(plan).isEqualTo(Plan.nothing());
        }
    }

    @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
    void forceAddsOperationsButNoDifferences(@ForAll("cases") States.Case any) {
        Facts facts = any.facts().has(DpkgInterrupted.FACT)
                ? any.facts().with(Map.of(DpkgInterrupted.FACT, false))
                : any.facts();
        Plan forced = any.resource().plan(facts, true);
        assertThat(forced.changes().stream().map(Object::getClass).toList())
                .isEqualTo(any.resource().plan(facts, false).changes().stream()
                        .map(Object::getClass)
                        .toList());
        boolean nothingToForce = isProvidedByAnother(any.resource(), facts)
                || any.resource() instanceof LocaleResource
                || any.resource() instanceof AuthorizedKeyResource
                || any.resource() instanceof KnownHostResource
                || any.resource() instanceof RestartResource;
        if (!nothingToForce) {
            assertThat(forced.operations()).isNotEmpty();
        }
    }

    @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
    void predictedFactsBelongToSourcesThatAreReadOrShared(@ForAll("cases") States.Case any) {
        Plan plan = any.resource().plan(any.facts(), true);
        Set<String> sources = new HashSet<>(Set.of(
                Accounts.INSTANCE.name(),
                CommandChecks.INSTANCE.name(),
                FollowedFiles.INSTANCE.name(),
                FilesSource.attributes("/").source().name()));
        any.facts().all().forEach(fact -> sources.add(fact.source().name()));
        assertThat(plan.predicted().keySet())
                .allMatch(fact -> sources.contains(fact.source().name()));
    }

    @Property(tries = 2000, edgeCases = EdgeCasesMode.NONE)
    void scriptsAndSummariesOmitContentAndPasswords(@ForAll("cases") States.Case any) {
        for (Operation operation : any.resource().plan(any.facts(), true).operations()) {
            assertThat(operation.script() + operation.summary()).doesNotContain("s3cret");
        }
    }

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void readingDoesNotDependOnContent(@ForAll("files") States.Case any) {
        FileResource file = (FileResource) any.resource();
        if (file.content() != null) {
            FileResource other = new FileResource(
                    file.path(), Bytes.of("other"), file.attributes(), file.absent(), file.validate(), true);
            assertThat(other.reads()).isEqualTo(file.reads());
        }
    }

    /** Otherwise suil would report that the resource conflicts with itself. */
    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void fullyManagedFileIsNotAlsoEdited(@ForAll("cases") States.Case any) {
        assertThat(Collections.disjoint(any.resource().fills(), any.resource().edits()))
                .isTrue();
    }

    private static boolean isProvidedByAnother(Resource resource, Facts facts) {
        return resource instanceof PackageResource packages
                && packages.names().stream().allMatch(name -> {
                    boolean latest = packages.wanted() instanceof PackageState.Latest;
                    PackageStatus is = facts.get(packages.manager()
                            .fact(name, latest ? packages.options().newest() : null));
                    return is.provider() != null && !is.installed();
                });
    }

    @Provide
    Arbitrary<States.Case> cases() {
        return Arbitraries.oneOf(
                        files(),
                        otherFiles(),
                        directories(),
                        links(),
                        commands(),
                        packages(),
                        options(),
                        services(),
                        users(),
                        groups(),
                        edits(),
                        settings(),
                        trees(),
                        keys(),
                        databases())
                .filter(PlanLawsTest::isNotRefused);
    }

    /** Force does not override a refusal. */
    private static boolean isNotRefused(States.Case any) {
        try {
            any.resource().plan(any.facts(), false);
        } catch (PlanException e) {
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> any.resource().plan(any.facts(), true));
            return false;
        }
        return true;
    }

    @Provide
    Arbitrary<States.Case> files() {
        return States.ofEach(Combinators.combine(
                        States.maybe(List.of("", "one", "s3cret")),
                        attributes(),
                        Arbitraries.of(true, false, false),
                        Arbitraries.of(true, false))
                .as((content, attributes, absent, secret) -> absent
                        ? FileResource.absent("/etc/x")
                        : new FileResource(
                                "/etc/x",
                                content == null ? null : Bytes.of(content),
                                attributes,
                                false,
                                null,
                                secret)));
    }

    /** Files that are downloaded, keep their content, or are reached through a link. */
    private static Arbitrary<States.Case> otherFiles() {
        Arbitrary<FileContent> contents = States.maybe(List.of(
                new GivenContent(Bytes.of("one")),
                new Fetched("https://x/y", "sha256:" + Bytes.of("one").sha256()),
                new Fetched("https://x/y", "md5:" + "0".repeat(32)),
                new Fetched("https://x/y", "sha256:https://x/SUMS"),
                new Fetched("file:///y", "")));
        return States.ofEach(Combinators.combine(
                                contents, attributes(), Arbitraries.of(true, false), Arbitraries.of(true, false))
                        .as((content, attributes, keep, follow) -> new FileResource(
                                "/etc/x",
                                content,
                                attributes,
                                false,
                                null,
                                false,
                                new FileResource.Existing(keep && content != null, follow))))
                .filter(PlanLawsTest::hasItsSource);
    }

    /** A copy always fails if its source is missing. */
    private static boolean hasItsSource(States.Case any) {
        Fact<FileKey, FileState> source = FollowedFiles.digest("/y");
        return !any.facts().has(source) || any.facts().get(source).type() == FileState.Type.FILE;
    }

    private static Arbitrary<States.Case> directories() {
        return States.ofEach(Combinators.combine(
                        attributes(),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false))
                .as((attributes, absent, recurse, purge) -> new DirectoryResource(
                        "/srv/x",
                        absent ? Attributes.ANY : attributes,
                        absent,
                        recurse && (absent || !attributes.equals(Attributes.ANY)),
                        purge && !absent,
                        Set.of("/srv/x/a"))));
    }

    private static Arbitrary<Attributes> attributes() {
        return Combinators.combine(
                        States.maybe(List.of("root", "ann", "1000", "4242", "nobody")),
                        States.maybe(List.of("root", "33", "www-data")),
                        States.maybe(List.of("0600", "0644", "4755", "u+x,go-w", "a-s,u=rwX,go=X")))
                .as(Attributes::new);
    }

    private static Arbitrary<States.Case> links() {
        return States.ofEach(Combinators.combine(States.maybe(List.of("/a", "b")), Arbitraries.of(true, false))
                .as((target, force) -> new LinkResource("/etc/x", target, force)));
    }

    private static Arbitrary<States.Case> commands() {
        Command done = new Command(List.of("test", "-e", "/x"), false);
        Command needed = new Command(List.of("test -e /y"), true);
        return States.ofEach(Combinators.combine(
                        States.maybe(List.of("/x")),
                        States.maybe(List.of(done)),
                        States.maybe(List.of(needed)),
                        States.maybe(List.of(Bytes.of("s3cret"))))
                .as((creates, unless, onlyIf, triggers) -> new CommandResource(
                        "make x",
                        new CommandRun(
                                new Command(List.of("make", "x"), false),
                                null,
                                Map.of("PASSWORD", Bytes.of("s3cret")),
                                Bytes.of("s3cret")),
                        new CommandResource.When(
                                creates == null && unless == null && onlyIf == null && triggers == null
                                        ? "/z"
                                        : creates,
                                unless,
                                onlyIf,
                                triggers),
                        null)));
    }

    private static Arbitrary<States.Case> packages() {
        return States.ofEach(Combinators.combine(
                        Arbitraries.of("curl", "g++", "libc6:i386")
                                .list()
                                .ofMinSize(1)
                                .ofMaxSize(3),
                        Arbitraries.<PackageState>of(
                                new PackageState.Present(),
                                new PackageState.Latest(),
                                new PackageState.Absent(),
                                new PackageState.Version("1.2-3"),
                                new PackageState.Version("1.*")))
                .as((names, wanted) -> new PackageResource(Apt.INSTANCE, names, wanted)));
    }

    private static Arbitrary<States.Case> options() {
        return States.ofEach(Arbitraries.of(
                        Map.<String, Object>of("hold", "true"),
                        Map.<String, Object>of("hold", "false", "latest", "true", "update_cache", "true"),
                        Map.<String, Object>of("absent", "true", "purge", "true"),
                        Map.<String, Object>of("absent", "true", "autoremove", "true"))
                .map(fields -> Items.declare("package", List.of("curl", "g++"), fields, ReferenceTest.DEBIAN)
                        .get(0)));
    }

    private static Arbitrary<States.Case> services() {
        Arbitrary<Boolean> flag = States.maybe(List.of(true, false));
        Arbitrary<Boolean> off = States.maybe(List.of(false));
        Arbitrary<Resource> open = Combinators.combine(flag, flag, off)
                .as((running, enabled, masked) -> new SystemdServiceResource("nginx", running, enabled, masked));
        Arbitrary<Resource> masked = Combinators.combine(off, off)
                .as((running, enabled) -> new SystemdServiceResource("nginx", running, enabled, true));
        Arbitrary<Resource> openRc = Combinators.combine(flag, flag)
                .as((running, enabled) -> new OpenRcServiceResource("nginx", running, enabled));
        return States.ofEach(Arbitraries.oneOf(open, masked, openRc).filter(service -> !UNASKED.contains(service)));
    }

    private static Arbitrary<States.Case> users() {
        Arbitrary<Resource> absent =
                Arbitraries.<Resource>of(new UserAbsent("ann", true), new UserAbsent("ann", false));
        Arbitrary<Resource> present = Combinators.combine(
                        States.maybe(List.of(1000L, 3000L)),
                        States.maybe(List.of("ann", "users", "100", "7")),
                        Arbitraries.of("adm", "users", "ann").set().ofMaxSize(3),
                        Arbitraries.of(true, false),
                        States.maybe(List.of("", "Ann")),
                        States.maybe(List.of("/home/ann")),
                        States.maybe(List.of("$6$s3cret", "*")),
                        expiries())
                .as((uid, group, groups, exact, comment, home, password, expiry) -> new UserResource(
                        "ann",
                        uid,
                        group,
                        groups,
                        exact,
                        comment,
                        home,
                        null,
                        password == null ? null : Bytes.of(password),
                        new UserResource.Create(true, false),
                        expiry));
        return States.ofEach(Arbitraries.oneOf(present, absent));
    }

    private static Arbitrary<Expiry> expiries() {
        return Combinators.combine(
                        States.maybe(List.of(true, false)),
                        Arbitraries.maps(Arbitraries.of(Days.values()), Arbitraries.of(-1L, 90L)))
                .as(Expiry::new);
    }

    private static Arbitrary<States.Case> edits() {
        Arbitrary<Resource> lines = Combinators.combine(
                        Arbitraries.of("one", "three"),
                        States.maybe(List.of("^(one|three)")),
                        Arbitraries.of(true, false))
                .as((text, match, absent) -> {
                    EditedFile file = new EditedFile("/etc/x", !absent, null, false);
                    return new LineResource(file, absent && match != null ? null : text, match, Anchor.END, absent);
                });
        Arbitrary<Resource> blocks = Combinators.combine(
                        States.maybe(List.of("", "s3cret")), Arbitraries.of(true, false))
                .as((content, create) -> new BlockResource(
                        new EditedFile("/etc/x", create, null, false),
                        BlockResource.MARKER,
                        content == null ? null : Bytes.of(content),
                        Anchor.END));
        EditedFile file = new EditedFile("/etc/x", false, null, false);
        Arbitrary<Resource> others = Arbitraries.of(
                new LineResource(file, new LineRewrite("^o(.*)", "\\1 s3cret", false)),
                new ReplaceResource(file, new ReplaceEdit("o", "s3cret", null, null)),
                new ReplaceResource(file, new ReplaceEdit("(.)", "\\1\\1", null, null)));
        return States.ofEach(Arbitraries.oneOf(lines, blocks, others));
    }

    private static Arbitrary<States.Case> settings() {
        return States.ofEach(Arbitraries.<Resource>of(
                new SysctlResource("vm/swappiness", "10"),
                new SysctlResource("vm/swappiness", null),
                new HostnameResource("web"),
                new TimezoneResource("Europe/Berlin"),
                new LocaleResource("de_DE.UTF-8", false, false),
                new LocaleResource("de_DE.UTF-8", false, true),
                new LocaleResource("C.UTF-8", true, false),
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", true),
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", false),
                new MountResource("/srv", "", false),
                new MountResource("/srv", "tmpfs /srv tmpfs defaults 0 0", null),
                new MountResource("/srv", null, true),
                new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                new SwapResource("/swap", "/swap none swap defaults 0 0", null),
                new SwapResource("/swap", "", false),
                new AlternativeType("editor", Optional.of("/bin/ed")),
                new AlternativeType("editor", Optional.empty()),
                CronResource.of("job", "@daily root true\n"),
                new FirewallRules("web", Bytes.of("one"), false, false),
                new FirewallRules("web", null, false, false),
                new FirewallDefault("drop"),
                new FirewallDefault(null),
                new CertificateCheck("/etc/x", 30),
                new SelfSignedCertificate(
                        "/etc/x", "/etc/y", List.of("a"), 30, 60, new Attributes("ann", null, "0600")),
                new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, false),
                new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, true),
                new RestartResource(),
                new WaitForResource("5432", new Command(List.of("true"), true), 5)));
    }

    private static Arbitrary<States.Case> databases() {
        PostgresqlPort port = new PostgresqlPort(Optional.empty(), Optional.empty());
        Optional<Bytes> password = Optional.of(Bytes.of("s3cret"));
        Optional<String> none = Optional.empty();
        return States.ofEach(Arbitraries.<Resource>of(
                new PostgresqlUserType(
                        "x", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), port, false),
                new PostgresqlUserType(
                        "x",
                        password,
                        Optional.of(List.of("createdb")),
                        Optional.of(List.of("readers")),
                        Optional.of(Map.of("shop", "read", "old", "none")),
                        port,
                        false),
                new PostgresqlUserType(
                        "x", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), port, true),
                new PostgresqlDatabaseType(
                        "x",
                        Optional.of("shop"),
                        Optional.of("UTF-8"),
                        none,
                        Optional.of(List.of("pg_trgm")),
                        port,
                        new DatabaseRemoval(false, false)),
                new PostgresqlDatabaseType(
                        "x", none, none, none, Optional.empty(), port, new DatabaseRemoval(true, false)),
                new MariadbUserType(
                        "x",
                        password,
                        Optional.of(Map.of("shop.*", "SELECT, INSERT", "shop.orders", "ALL, GRANT OPTION")),
                        false),
                new MariadbUserType("x", Optional.empty(), Optional.empty(), true),
                new MariadbDatabaseType("x", Optional.of("utf8"), none, new DatabaseRemoval(false, false)),
                new MariadbDatabaseType("x", none, none, new DatabaseRemoval(true, true))));
    }

    private static Arbitrary<States.Case> trees() {
        return States.ofEach(Arbitraries.<Resource>of(
                archive("https://x/y.tar", "sha256:" + "0".repeat(64), Attributes.ANY),
                archive("https://x/y.tar", "", new Attributes("ann", "33", "0750")),
                archive("file:///srv/y.tar", "", Attributes.ANY),
                new GitResource("/srv/x", "https://x/y", "main", false, false),
                new GitResource("/srv/x", "https://x/y", "main", true, false),
                new GitResource("/srv/x", "", "HEAD", false, false),
                new RepositoryResource("x", null, FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource(
                        "x",
                        FileResource.of("/etc/keys/x", Bytes.of("two"), Attributes.ANY),
                        FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource(
                        "x",
                        new RepositoryKey("/etc/keys/x", new Fetched("https://x/key", "")),
                        FileResource.of("/etc/x", Bytes.of("one"), Attributes.ANY)),
                new RepositoryResource("x", FileResource.absent("/etc/keys/x"), FileResource.absent("/etc/x"))));
    }

    private static Resource archive(String url, String checksum, Attributes attributes) {
        return new ArchiveResource("/srv/x", url, null, checksum, attributes, Unpacking.all("tar", 1));
    }

    private static Arbitrary<States.Case> keys() {
        List<SshKey> one = List.of(SshKey.of("ssh-rsa AAAAone a", ""));
        List<SshKey> both = List.of(SshKey.of("ssh-rsa AAAAtwo", ""), SshKey.of("ssh-rsa AAAAone", "no-pty"));
        return States.ofEach(Arbitraries.<Resource>of(
                new AuthorizedKeyResource("ann", one, false, false),
                new AuthorizedKeyResource("ann", one, false, true),
                new AuthorizedKeyResource("ann", one, true, false),
                new AuthorizedKeyResource("ann", both, true, false),
                new AuthorizedKeyResource("ann", List.of(), true, false),
                new AuthorizedKeyResource(new KeyFile("ann", "/etc/keys/ann"), both, true, false),
                new KnownHostResource(KnownHostResource.GLOBAL, "a", one),
                new KnownHostResource(new KeyFile("ann", "known_hosts"), "a", both),
                new KnownHostResource(new KeyFile("ann", "known_hosts"), "a", List.of())));
    }

    private static Arbitrary<States.Case> groups() {
        return States.ofEach(Combinators.combine(States.maybe(List.of(1000L, 3000L)), Arbitraries.of(true, false))
                .as((gid, absent) ->
                        new GroupResource("ann", absent ? Optional.empty() : Optional.ofNullable(gid), false, absent)));
    }
}
