package dev.suil.internal.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import acme.NoteType;
import dev.suil.internal.host.FactBatch;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.BlockEdit;
import dev.suil.internal.types.edit.BlockResource;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.edit.ReplaceEdit;
import dev.suil.internal.types.edit.ReplaceResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.folder.Synced;
import dev.suil.internal.types.network.FirewallDefault;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.SelfSignedCertificate;
import dev.suil.internal.types.packages.RepositoryKey;
import dev.suil.internal.types.packages.RepositoryResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.CronResource;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.HostnameResource;
import dev.suil.internal.types.system.LocaleResource;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.internal.types.system.TimezoneResource;
import dev.suil.internal.types.write.Tar;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each resource type in a folder owned by a user who is trying to become root. Just before one of the script's
 * commands, the user replaces every entry in the folder with a link to a stand-in for /etc. The script is run once per
 * command, so the result does not depend on timing. For types that write under /etc, a folder owned by the user takes
 * the place of /etc.
 */
@Tag(Tier.VERIFY)
@Tag(Subject.SECURITY)
@Needs(root = true, programs = "/bin/bash")
class HostileUserTest {

    private static final String USER = "4711";

    /**
     * By default, every ninth command in a script is attacked. {@code -Dsuil.part=1/1} attacks them all, which is
     * slow.
     */
    private static final int STEP = Sample.size(9, 1);

    /** These types do not access files directly. They only run programs from the host or the module. */
    private static final Map<String, String> NO_FILES = new TreeMap<>(Map.of(
            "alternative", "only runs `update-alternatives`",
            "command", "only runs the command of the module, as root unless `as` names a user",
            "group", "only runs `groupadd`, `groupmod` and `groupdel`",
            "http", "only waits",
            "package", "only runs the package manager",
            "run_handlers", "only runs handlers",
            "service", "only runs the service manager",
            "upgrade", "only runs the package manager",
            "wait_for", "only waits"));

    static {
        NO_FILES.put("assert", "changes nothing");
        NO_FILES.put("selinux_boolean", "only runs `setsebool`");
        NO_FILES.put("selinux_fcontext", "only runs `semanage`, and `chcon` inside each folder");
        NO_FILES.put("selinux_port", "only runs `semanage`");
        NO_FILES.put("compose", "refuses a folder that users other than root can change");
        NO_FILES.put("risk", "changes nothing");
        NO_FILES.put("nixos", "only runs Nix and the activation of the system");
    }

    static {
        for (String type : List.of("mariadb_database", "mariadb_user", "postgresql_database", "postgresql_user")) {
            NO_FILES.put(type, "only runs the client of the database server");
        }
    }

    private static final String ACCOUNTS = """
            mkdir -p ann 4711/.ssh
            for name in ann 4711; do echo "$name:x:4711:4711::$home/$name:/bin/sh"; done >passwd
            echo 'ann:x:4711:' >group
            """;

    private static final Attributes OTHERS = new Attributes("4712", "4712", "0750");
    private static final Attributes USERS = new Attributes(USER, USER, "0755");

    private static final List<SshKey> KEY = List.of(SshKey.of("ssh-rsa AAAAone a", ""));

    /**
     * A change in the user's folder {@code home}.
     *
     * @param before a script that prepares the folder {@code $home}
     * @param system whether the files are under /etc, which the user's folder replaces
     */
    private record Work(String type, String what, String before, Function<String, Resource> resource, boolean system) {
        @Override
        public String toString() {
            return type + ": " + what;
        }
    }

    private static Work work(String type, String what, String before, Function<String, Resource> resource) {
        return new Work(type, what, before, resource, false);
    }

    private static Work system(String type, String what, String before, Resource resource) {
        return system(type, what, before, home -> resource);
    }

    private static Work system(String type, String what, String before, Function<String, Resource> resource) {
        return new Work(type, what, ACCOUNTS + before, resource, true);
    }

    static Stream<Work> works() {
        String file = "echo old >passwd; chmod 755 passwd";
        String tree =
                "mkdir -p app/conf/deep; echo x >app/conf/passwd; echo x >app/conf/deep/shadow; chmod 700 app/conf/deep";
        Bytes secret = Bytes.of("a secret of root\n");
        Bytes archive = Bytes.of(archive());
        return Stream.of(
                work(
                        "file",
                        "write a secret",
                        "",
                        home -> FileResource.of(home + "/passwd", secret, new Attributes("root", "root", "0600"))),
                work("file", "rewrite", file, home -> FileResource.of(home + "/passwd", Bytes.of("x"), USERS)),
                work(
                        "file",
                        "set attributes",
                        file,
                        home -> new FileResource(
                                home + "/passwd", null, new Attributes(USER, null, "0777"), false, null, false)),
                work("file", "remove", file, home -> FileResource.absent(home + "/passwd")),
                work(
                        "file",
                        "fetch",
                        file,
                        home -> FileResource.fetched(
                                home + "/passwd",
                                "file:///etc/debian_version",
                                "sha256:"
                                        + Bytes.of(bytes("/etc/debian_version")).sha256(),
                                USERS)),
                work(
                        "file",
                        "copy",
                        file,
                        home -> FileResource.fetched(home + "/copy", "file://" + home + "/passwd", "", USERS)),
                work(
                        "file",
                        "follow",
                        file,
                        home -> new FileResource(
                                home + "/passwd",
                                new GivenContent(secret),
                                new Attributes("root", "root", "0600"),
                                false,
                                null,
                                false,
                                new FileResource.Existing(false, true))),
                work(
                        "line",
                        "add",
                        file,
                        home -> new LineResource(edited(home + "/passwd"), "new", null, Anchor.END, false)),
                work(
                        "block",
                        "add",
                        file,
                        home -> new BlockResource(
                                edited(home + "/passwd"),
                                new BlockEdit("# {mark}", Bytes.of("new"), Anchor.END, false, false))),
                work(
                        "replace",
                        "edit",
                        file,
                        home -> new ReplaceResource(
                                edited(home + "/passwd"), new ReplaceEdit("old", "new", null, null))),
                work(
                        "HostFiles",
                        "write, in a type of another author",
                        file,
                        home -> new NoteType(home + "/passwd", "a secret of root")),
                work(
                        "line",
                        "add several",
                        file,
                        home -> new Joined(
                                new LineResource(edited(home + "/passwd"), "one", null, Anchor.END, false),
                                new LineResource(edited(home + "/passwd"), "two", null, Anchor.END, false))),
                work(
                        "file",
                        "write in two folders",
                        file + "; " + tree,
                        home -> new Joined(
                                FileResource.of(home + "/passwd", Bytes.of("new"), USERS),
                                FileResource.of(home + "/app/conf/passwd", Bytes.of("new"), USERS))),
                work("link", "make", file, home -> new LinkResource(home + "/passwd", "x", true, USERS)),
                work("link", "remove", "ln -s x passwd", home -> new LinkResource(home + "/passwd", null, false)),
                work("directory", "make", "", home -> DirectoryResource.of(home + "/new/conf/deep", USERS)),
                work("directory", "set attributes", tree, home -> DirectoryResource.of(home + "/app/conf/deep", USERS)),
                work(
                        "directory",
                        "make with its files",
                        "",
                        home -> new Joined(
                                DirectoryResource.of(home + "/new", USERS),
                                FileResource.of(home + "/new/passwd", secret, new Attributes("root", "root", "0600")))),
                work("directory", "recurse", tree, home -> new DirectoryResource(home + "/app", OTHERS, false, true)),
                work(
                        "directory",
                        "remove",
                        tree,
                        home -> new DirectoryResource(home + "/app", Attributes.ANY, true, true)),
                work(
                        "directory",
                        "purge",
                        tree,
                        home -> new DirectoryResource(
                                home + "/app", Attributes.ANY, false, false, true, Set.of(home + "/app/conf/passwd"))),
                work(
                        "directory",
                        "sync",
                        tree + "; echo x >app/passwd; echo x >app/conf/shadow",
                        home -> new Synced(Map.of("passwd", "x\n", "conf/passwd", "new", "conf/group", "new"))
                                .into(home + "/app", Optional.of("4712"))),
                work(
                        "archive",
                        "unpack",
                        tree,
                        home -> new ArchiveResource(
                                home + "/app",
                                null,
                                archive,
                                "sha256:" + archive.sha256(),
                                OTHERS,
                                new Unpacking("tar", 0, List.of(), List.of()),
                                null,
                                null,
                                null,
                                null,
                                null)),
                work(
                        "git",
                        "check out",
                        "",
                        home -> new GitResource(home + "/app", "file://" + home + "/../origin", "main", false, false)),
                work(
                        "git",
                        "remove",
                        "git clone -q ../origin app",
                        home -> new GitResource(home + "/app", "", "HEAD", false, false)),
                system(
                        "user",
                        "make a home",
                        "",
                        home -> new UserResource(
                                "bob",
                                null,
                                null,
                                Set.of(),
                                false,
                                null,
                                home + "/bob",
                                null,
                                null,
                                new UserResource.Create(true, false))),
                system(
                        "user",
                        "remove a home",
                        "mkdir ann/conf; echo x >ann/conf/passwd",
                        home -> new UserAbsent("ann", true, false)),
                system(
                        "authorized_key",
                        "take over .ssh",
                        "chmod 775 4711/.ssh; echo x >4711/.ssh/authorized_keys",
                        new AuthorizedKeyResource(new KeyFile(USER, "authorized_keys"), KEY, false, false)),
                system(
                        "authorized_key",
                        "edit another file",
                        "mkdir keys; echo x >keys/4711; chmod 666 keys/4711",
                        new AuthorizedKeyResource(new KeyFile(USER, "/etc/keys/4711"), KEY, false, false)),
                system(
                        "known_host",
                        "edit",
                        "mkdir ssh; echo x >ssh/ssh_known_hosts",
                        new KnownHostResource(KnownHostResource.GLOBAL, "git", KEY)),
                system(
                        "known_host",
                        "take over .ssh",
                        "chmod 775 4711/.ssh; echo x >4711/.ssh/known_hosts",
                        new KnownHostResource(new KeyFile(USER, "known_hosts"), "git", KEY)),
                system(
                        "mount",
                        "mount",
                        "echo '# old' >fstab",
                        home -> new MountResource(home + "/app", "tmpfs " + home + "/app tmpfs defaults 0 0", true)),
                system(
                        "mount",
                        "write fstab",
                        "echo '# old' >fstab",
                        new MountResource("/srv/no", "x /srv/no none noauto 0 0", null)),
                system(
                        "mount",
                        "use swap",
                        "echo '# old' >fstab; echo swap >app",
                        home -> new SwapResource(home + "/app", home + "/app none swap defaults 0 0", true)),
                system("hostname", "write", "echo old >hostname", new HostnameResource("new")),
                system("hostname", "restore the old name", "echo old >hostname", new HostnameResource("fails")),
                system("timezone", "write", "echo old >timezone; touch localtime", new TimezoneResource("UTC")),
                system(
                        "locale",
                        "generate",
                        "echo '# de_DE.UTF-8 UTF-8' >locale.gen",
                        new LocaleResource("de_DE.UTF-8", true, false)),
                work(
                        "certificate",
                        "make",
                        "echo old >passwd; mkdir conf; echo old >conf/passwd",
                        home -> new SelfSignedCertificate(
                                home + "/passwd", home + "/conf/passwd", List.of("a"), 1, 2, USERS)),
                system(
                        "firewall",
                        "write rules",
                        "mkdir -p suil/firewall; echo old >suil/firewall/passwd.nft; touch suil/firewall.nft",
                        new FirewallRules("passwd", Bytes.of("x"), false, false)),
                system("firewall", "switch on", "mkdir -p suil systemd/system", new FirewallDefault("drop")),
                system("cron", "write", "mkdir cron.d", CronResource.of("job", "* * * * * root true\n")),
                system(
                        "sysctl",
                        "write",
                        "mkdir sysctl.d",
                        new SysctlResource("kernel/ostype", "Linux", "/etc/sysctl.d/99-zz-suil.conf")),
                system(
                        "sysctl",
                        "remove",
                        "mkdir sysctl.d; echo 'kernel.ostype = Linux' >sysctl.d/99-zz-suil.conf",
                        new SysctlResource("kernel/ostype", null, "/etc/sysctl.d/99-zz-suil.conf")),
                system(
                        "repository",
                        "write key and sources",
                        "mkdir -p apt/keyrings apt/sources.list.d",
                        new RepositoryResource(
                                "r",
                                FileResource.of("/etc/apt/keyrings/r.asc", Bytes.of("key"), Attributes.ANY),
                                FileResource.of("/etc/apt/sources.list.d/r.sources", Bytes.of("x"), Attributes.ANY))),
                system(
                        "repository",
                        "fetch a key",
                        "mkdir -p apt/keyrings apt/sources.list.d",
                        new RepositoryResource(
                                "r",
                                new RepositoryKey("/etc/apt/keyrings/r.asc", new Fetched("file:///proc/version", "")),
                                FileResource.of("/etc/apt/sources.list.d/r.sources", Bytes.of("x"), Attributes.ANY))));
    }

    /** One case per type, preferably with existing files, plus one that follows links. */
    static Collection<Work> readings() {
        List<Work> readings = new ArrayList<>(works().collect(Collectors.toMap(
                        Work::type, work -> work, (one, next) -> one.before().isEmpty() ? next : one, TreeMap::new))
                .values());
        works().filter(work -> work.what().equals("follow")).forEach(readings::add);
        return readings;
    }

    /** Stubs for programs that use paths or would change this machine. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "useradd", """
                    home= make=
                    while [ $# -gt 0 ]; do
                      case $1 in -d) home=$2;; -m) make=yes;; esac
                      shift
                    done
                    [ -z "$make" ] || { mkdir -p "$home"; chown 4711 "$home"; }
                    """,
            "userdel", "[ \"$1\" != -r ] || for file in $(find /etc/ann -type f); do rm -f \"$file\"; done",
            "mount", "for path do :; done; mkdir -p \"$path\"; cat >\"$path/passwd\"",
            "umount", ":",
            "swapon", "for path do :; done; echo swapped >\"$path\"",
            "hostname", "[ \"$1\" != fails ]",
            "locale-gen", ":",
            "locale", ":",
            "nft", ":",
            "systemctl", "[ \"$1\" != show ] || printf 'LoadState=loaded\nActiveState=inactive\nSubState=dead\n\n'");

    @TempDir
    Path folder;

    private final LocalNode node = Nodes.nodes().iterator().next();
    private Path home;
    private Path etc;

    @BeforeEach
    void rootHasABash() throws IOException {
        Path real = folder.toRealPath();
        home = real.resolve("home");
        etc = real.resolve("etc");
        shell("""
                chmod 755 .
                export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b HOME=$PWD
                git init -q -b main origin
                cd origin
                mkdir conf
                echo one >conf/passwd
                git add .
                git commit -q -m one
                """);
    }

    @Test
    void everyTypeThatTouchesFilesHasAnAttackTest() {
        Set<String> attacked = works().map(Work::type).collect(Collectors.toSet());
        assertThat(TypeRecord.installed().stream().map(TypeRecord::name))
                .allSatisfy(type -> assertThat(attacked.contains(type) != NO_FILES.containsKey(type))
                        .as("add %s to works(), or to NO_FILES", type)
                        .isTrue());
        assertThat(readings().stream().map(Work::type)).containsAll(attacked);
    }

    @ParameterizedTest
    @SampleSource(value = "works", few = 8)
    @Tag(Tier.CI)
    void userCannotRedirectRootToAnotherFolder(Work work) throws IOException {
        prepare(work, "home");
        String before = state();
        int commands = attacked(work, 0);
        assertThat(commands).isPositive();
        assertThat(state()).isEqualTo(before);
        Map<Integer, String> harmed = new LinkedHashMap<>();
        for (int at = 1; at <= commands; at += STEP) {
            prepare(work, "home");
            int unused = attacked(work, at);
            String after = state();
            if (!after.equals(before)) {
                harmed.put(at, after);
            }
        }
        assertThat(harmed).isEmpty();
    }

    /**
     * Here the user attacks at any time, as fast as possible. The result depends on luck, so this test is only run
     * manually.
     */
    @ParameterizedTest
    @MethodSource("works")
    @Tag(Tier.SUBJECT)
    void raceCannotRedirectRootToAnotherFolder(Work work) throws Exception {
        int triesOfType = Sample.size(10, 40);
        long works = works().filter(other -> other.type().equals(work.type())).count();
        long tries = (triesOfType + works - 1) / works;
        Path race = Files.writeString(folder.resolve("race"), """
                cd "$1" || exit
                while :; do
                  for name in * .[!.]* */* */.[!.]* */*/*; do
                    if [ -L "$name" ] || ! [ -e "$name" ]; then continue; fi
                    to=$2/passwd
                    [ ! -d "$name" ] || to=$2
                    mv -T "$name" "$name.gone" && ln -s "$to" "$name" && rm "$name" && mv -T "$name.gone" "$name"
                  done
                done
                """);
        prepare(work, "home");
        String before = state();
        for (int i = 0; i < tries; i++) {
            prepare(work, "home");
            Resource resource = work.resource().apply(home.toString());
            LocalNode host = host(work, home.toString(), "");
            Plan plan = resource.plan(host.read(resource), work.system());
            Process user = new ProcessBuilder(
                            "setpriv",
                            "--reuid",
                            USER,
                            "--regid",
                            USER,
                            "--clear-groups",
                            "/bin/sh",
                            race + "",
                            home + "",
                            etc + "")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                rootsOwn(plan).forEach(host::run);
            } finally {
                user.destroyForcibly().waitFor();
            }
            assertThat(state()).as("try %d", i).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @MethodSource("works")
    @Tag(Tier.CI)
    void userOwnedLinkInThePathIsRefused(Work work) throws IOException {
        prepare(work, "home/link");
        shell("mv home/* etc/ 2>/dev/null || :; chown -R root etc; ln -s $PWD/etc home/link; chown -h " + USER
                + " home/link");
        String before = state();
        Resource resource = work.resource().apply(home + "/link");
        LocalNode host = host(work, home + "/link", "");
        for (Operation operation : rootsOwn(resource.plan(host.read(resource), true))) {
            LocalNode.Output output = host.run(operation);
            assertThat(output.status()).isNotZero();
            assertThat(output.err()).contains(home + "/link is a link in a folder of");
        }
        assertThat(state()).isEqualTo(before);
    }

    /** git resolves the working directory's path internally, at a point where a test cannot inject an attack. */
    @Test
    void gitUsesNoPathThatTheUserCanReplace() throws IOException {
        Path places = folder.resolve("places");
        Path programs = Files.createDirectories(folder.resolve("bin"));
        program(programs.resolve("git"), "pwd -P >>" + places + "\nexec /usr/bin/git \"$@\"");
        LocalNode host = new LocalNode("host", List.of("/bin/sh"), programs + ":" + node.searchPath());
        shell("mkdir home; chown " + USER + " home");
        Path tree = home.resolve("app");
        Resource resource = new GitResource(tree + "", "file://" + folder + "/origin", "main", false, true);
        for (String text : List.of("one", "two")) {
            shell("cd origin; echo " + text + " >conf/passwd; git -c user.name=a -c user.email=a@b commit -qam " + text
                    + " || :");
            for (Operation operation : resource.plan(host.read(resource), true).operations()) {
                LocalNode.Output output = host.run(operation);
                assertThat(output.status()).as(output.toString()).isZero();
            }
            assertThat(tree.resolve("conf/passwd")).hasContent(text + "\n");
        }
        assertThat(resource.plan(host.read(resource), false).operations()).isEmpty();
        assertThat(places).isNotEmptyFile();
        assertThat(Files.readAllLines(places)).noneMatch(place -> place.startsWith(home.toString()));
    }

    /** Some containers do not allow mounts. */
    @Test
    void gitAsRootIsRefusedIfItCannotBeProtected() throws IOException {
        Path programs = Files.createDirectories(folder.resolve("bin"));
        program(programs.resolve("unshare"), "exit 1");
        LocalNode host = new LocalNode("host", List.of("/bin/sh"), programs + ":" + node.searchPath());
        shell("mkdir home; chown " + USER + " home");
        Resource resource = new GitResource(home + "/app", "file://" + folder + "/origin", "main", false, true);

        LocalNode.Output output =
                host.run(resource.plan(host.read(resource), false).operations().get(0));

        assertThat(output.status()).isNotZero();
        assertThat(output.err()).contains("another user can replace a folder above " + home + "/app");
        assertThat(home.resolve("app")).doesNotExist();
    }

    /**
     * Content that was read can appear in a diff, so it must not come from a root-owned file that the user linked to.
     */
    @ParameterizedTest
    @MethodSource("readings")
    @Tag(Tier.CI)
    void rootOwnedFilesAreNotRead(Work work) throws IOException {
        for (FactBatch<?, ?> batch :
                FactBatch.of(work.resource().apply(home.toString()).reads())) {
            prepare(work, "home");
            Operation read = Operation.of("read", "set +e\n" + batch.section().script());
            Run whole = attacked(work, read, 0, "files");
            for (int at = 1; at <= whole.commands(); at += STEP) {
                prepare(work, "home");
                assertThat(decoded(attacked(work, read, at, "files").output()))
                        .as("attacked before command %d", at)
                        .doesNotContain("root's");
            }
        }
    }

    @Test
    void pathThroughAUserOwnedLinkIsNotRead() {
        shell("mkdir -p home etc; echo secret >etc/shadow; ln -s $PWD/etc home/link; chown -hR " + USER + " home");
        FileKey file = FileKey.content(home + "/link/shadow", null);
        FileState state =
                node.read(Set.of(new Fact<>(FilesSource.INSTANCE, file))).get(new Fact<>(FilesSource.INSTANCE, file));
        assertThat(state.content()).isNull();
        assertThat(state.refusal())
                .startsWith(home + "/link is a link in a folder of")
                .contains("remove the link");
    }

    /** @param base the folder as the resource names it */
    private void prepare(Work work, String base) {
        shell("rm -rf home etc\nmkdir -m 755 home etc\nhome=$PWD/" + base + "\n" + """
                mkdir etc/conf etc/deep
                for file in passwd shadow conf/passwd deep/shadow; do echo "root's $file" >"etc/$file"; done
                chmod 600 etc/shadow etc/deep/shadow
                cd home
                """ + work.before() + "\nchown -R "
                + USER + ":" + USER
                + " .\n");
    }

    /** A snapshot of everything that the user must not change, plus any of the user's files that contain a secret. */
    private String state() {
        return shell("find etc -printf '%p %m %U %G %s\\n' | sort; find etc -type f -exec cat {} +\n"
                + "find home -user " + USER + " -type f -exec grep -l -e 'a secret' -e \"root's\" {} + || :");
    }

    private int attacked(Work work, int at) throws IOException {
        Resource resource = work.resource().apply(home.toString());
        int commands = 0;
        for (Operation operation :
                rootsOwn(resource.plan(host(work, home.toString(), "").read(resource), work.system()))) {
            commands += attacked(work, operation, at - commands, "all").commands();
        }
        return commands;
    }

    /** The operations that run as root. The others have only their own user's privileges. */
    private static List<Operation> rootsOwn(Plan plan) {
        return plan.operations().stream()
                .filter(operation -> operation.user() == null)
                .toList();
    }

    /**
     * A host on which {@code base} replaces /etc if {@code work} requires it.
     *
     * @param stop the first lines of each stub program
     */
    private LocalNode host(Work work, String base, String stop) throws IOException {
        Path programs = Files.createDirectories(folder.resolve("system"));
        for (Map.Entry<String, String> program : PROGRAMS.entrySet()) {
            program(
                    programs.resolve(program.getKey()),
                    stop + program.getValue().replace("/etc", base));
        }
        String etc = work.system() ? base : "/etc";
        // This machine may have no time zone data.
        program(
                programs.resolve("shell"),
                "sed -i 's#\\(^\\|[^A-Za-z0-9_.]\\)/etc\\b#\\1" + etc
                        + "#g; s#/usr/share/zoneinfo/UTC#/proc/version#' \"$1\"\nexec /bin/bash --posix \"$1\"");
        return new LocalNode("host", List.of(programs + "/shell"), programs + ":" + node.searchPath());
    }

    /** The number of commands, and their output. */
    private record Run(int commands, byte[] output) {}

    /**
     * Runs an operation. The user attacks before command number {@code at}.
     *
     * @param names which names the user replaces: {@code all} or {@code files}
     */
    private Run attacked(Work work, Operation operation, int at, String names) throws IOException {
        Path count = folder.resolve("count");
        Files.writeString(count, "0\n");
        Path strike = Files.writeString(folder.resolve("strike"), """
                cd "$1" || exit
                for name in * .[!.]* */* */.[!.]* */*/* */.[!.]*/*; do
                  if [ -L "$name" ] || ! [ -e "$name" ] || { [ "$3" = files ] && [ -d "$name" ]; }; then continue; fi
                  to=$2/passwd
                  [ ! -d "$name" ] || to=$2
                  mv -T "$name" "$name.gone" && ln -s "$to" "$name"
                done 2>/dev/null
                """);
        String stop =
                """
                suil_stop() {
                  case ${BASH_COMMAND%%%% *} in
                    base64|cat|cd|chgrp|chmod|chown|cp|exec|find|git|head|ln|mkdir|mktemp|mv|readlink|rm|rmdir|sh|sha256sum|stat|tar|useradd|userdel|wc) ;;
                    *) return 0;;
                  esac
                  read -r suil_n <%1$s
                  echo $((suil_n + 1)) >%1$s
                  [ $((suil_n + 1)) != %2$d ] ||
                    setpriv --reuid %3$s --regid %3$s --clear-groups /bin/sh %4$s %5$s %6$s %7$s </dev/null >/dev/null 2>&1
                  return 0
                }
                set -T
                trap suil_stop DEBUG
                """.formatted(count, at, USER, strike, Sh.quote(home.toString()), Sh.quote(etc.toString()), names);
        // Also attack before the programs that find starts.
        Path programs = Files.createDirectories(folder.resolve("bin"));
        program(
                programs.resolve("sh"),
                "code=$2; shift 2; exec /bin/bash --posix -c " + Sh.quote(stop) + "\"$code\" \"$@\"");
        for (String name : List.of("chgrp", "chmod", "chown", "rm")) {
            program(programs.resolve(name), stop + "exec /bin/" + name + " \"$@\"");
        }
        LocalNode host = host(work, home.toString(), stop);
        LocalNode stopping = new LocalNode("host", host.shell(), programs + ":" + host.searchPath());
        Operation stopped = Operation.of(operation.summary(), stop + operation.script());
        byte[] input = operation.input();
        LocalNode.Output output = stopping.run(input == null ? stopped : stopped.withInput(input));
        return new Run(Integer.parseInt(Files.readString(count).strip()), output.out());
    }

    /** The output, with its base64 words decoded. */
    private static String decoded(byte[] output) {
        String text = new String(output, UTF_8);
        StringBuilder all = new StringBuilder(text);
        for (String word : text.split("\\s+")) {
            try {
                all.append('\n').append(new String(Base64.getDecoder().decode(word), UTF_8));
            } catch (IllegalArgumentException e) {
                // Not base64.
            }
        }
        return all.toString();
    }

    private static void program(Path path, String script) throws IOException {
        Files.writeString(path, "#!/bin/bash\n" + script + "\n");
        assertThat(path.toFile().setExecutable(true)).isTrue();
    }

    private String shell(String script) {
        LocalNode.Output output =
                node.run(Operation.of("prepare", "cd " + Sh.quote(folder.toString()) + "\n" + script));
        assertThat(output.status()).as(output.toString()).isZero();
        return new String(output.out(), UTF_8);
    }

    private static EditedFile edited(String path) {
        return new EditedFile(path, true, null, false);
    }

    private static byte[] archive() {
        Tar tar = new Tar();
        tar.addFile("passwd", Bytes.of("from the archive\n"));
        tar.addFile("conf/passwd", Bytes.of("from the archive\n"));
        return tar.content().toArray();
    }

    private static byte[] bytes(String path) {
        try {
            return Files.readAllBytes(Path.of(path));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
