package dev.suil.internal.types.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.Items;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.OnFullNodes;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.internal.types.file.FileOnNodeTest;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.system.HostnameResource;
import dev.suil.internal.types.system.LocaleResource;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.internal.types.system.Sysctls;
import dev.suil.internal.types.system.TimezoneResource;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests archives, Git trees and {@code wait_for} in real shells. */
@Tag(Tier.CI)
@Tag(Subject.TYPES)
class FetchedOnNodeTest {

    /** A repository with two commits. The first is tagged v1. */
    private static final String ORIGIN = """
            export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b HOME=$PWD
            git init -q -b main origin
            cd origin
            echo one > f; git add f; git commit -q -m one; git tag -a -m v1 v1
            echo two > f; git commit -q -a -m two
            """;

    @TempDir
    Path folder;

    private String path(String name) {
        return folder + "/" + name;
    }

    private String shell(LocalNode node, String script) {
        LocalNode.Output output =
                node.run(Operation.of("prepare", "cd " + Sh.quote(folder.toString()) + "\n" + script));
        assertThat(output.status()).as(output.toString()).isZero();
        return new String(output.out(), StandardCharsets.UTF_8).strip();
    }

    @OnEveryNode
    void downloadIsInstalledOnlyIfItsDigestMatches(LocalNode node) throws IOException {
        Files.writeString(folder.resolve("there"), "new");
        Files.writeString(folder.resolve("tool"), "old");
        String url = "file://" + folder + "/there";
        Attributes program = new Attributes(null, null, "0755");
        Resource wrong = FileResource.fetched(path("tool"), url, "sha256:" + "0".repeat(64), program);
        LocalNode.Output output =
                node.run(wrong.plan(node.read(wrong), false).operations().get(0));
        assertThat(output.status()).isNotZero();
        assertThat(output.err()).contains("the file has a different checksum");
        assertThat(folder.resolve("tool")).hasContent("old");
        applyAndCheck(
                node,
                FileResource.fetched(
                        path("tool"), url, "sha256:" + Bytes.of("new").sha256(), program));
        assertThat(folder.resolve("tool")).hasContent("new");
        assertThat(shell(node, "stat -c %a tool; ls -A")).isEqualTo("755\nthere\ntool");
    }

    @OnEveryNode
    void unpacksArchiveAgainOnlyWhenItChanges(LocalNode node) throws IOException {
        Files.createDirectories(folder.resolve("x-1/bin"));
        Files.writeString(folder.resolve("x-1/bin/tool"), "one");
        shell(node, "tar -cf - x-1 | gzip > one.tar.gz");
        Bytes one = Bytes.of(Files.readAllBytes(folder.resolve("one.tar.gz")));
        String dest = path("opt with space/x");
        applyAndCheck(node, archive(dest, null, one, "tar.gz", 1));
        assertThat(Path.of(dest, "bin/tool")).hasContent("one");
        Files.writeString(folder.resolve("x-1/bin/tool"), "two");
        shell(node, "tar -cf two.tar x-1");
        Bytes two = Bytes.of(Files.readAllBytes(folder.resolve("two.tar")));
        applyAndCheck(node, archive(dest, "file://" + folder + "/two.tar", two, "tar", 1));
        assertThat(Path.of(dest, "bin/tool")).hasContent("two");
        try (var left = Files.list(Path.of(dest))) {
            assertThat(left).hasSize(2);
        }
    }

    @OnEveryNode
    void unpackingKeepsTheDirectoryModeAndRestrictsFileModes(LocalNode node) throws IOException {
        Files.createDirectory(folder.resolve("in"));
        Files.writeString(folder.resolve("in/tool"), "x");
        shell(node, "chmod 4777 in/tool; chmod 0777 in; tar -C in -cf x.tar ./ ; mkdir out; chmod 0700 out");
        Bytes archive = Bytes.of(Files.readAllBytes(folder.resolve("x.tar")));
        applyAndCheck(node, archive(path("out"), null, archive, "tar", 0));
        assertThat(shell(node, "stat -c %a out")).isEqualTo("700");
        // BusyBox preserves the setuid bit.
        assertThat(shell(node, "stat -c %a out/tool")).endsWith("755").doesNotStartWith(isGnu(node) ? "4" : "-");
    }

    /** An archive resource for {@code bytes}. If {@code url} is not null, the archive is downloaded from there. */
    private static ArchiveResource archive(String path, @Nullable String url, Bytes bytes, String format, long strip) {
        return new ArchiveResource(
                path,
                url,
                url == null ? bytes : null,
                "sha256:" + bytes.sha256(),
                Attributes.ANY,
                new Unpacking(format, strip, List.of(), List.of()),
                null,
                null,
                null,
                null,
                null);
    }

    @OnEveryNode
    void archiveOnTheNodeIsUnpackedWhenItChanges(LocalNode node) throws IOException {
        ArchiveResource archive = new ArchiveResource(
                path("x"),
                "file://" + folder + "/x.tar",
                null,
                "",
                Attributes.ANY,
                new Unpacking("tar", 0, List.of(), List.of()),
                null,
                null,
                null,
                null,
                null);
        for (String content : List.of("one", "two")) {
            Files.writeString(folder.resolve("tool"), content);
            shell(node, "tar -cf x.tar tool");
            applyAndCheck(node, archive);
            assertThat(folder.resolve("x/tool")).hasContent(content);
        }
    }

    @OnEveryNode
    void unpacksOnlySelectedZipEntriesAndSetsOwner(LocalNode node) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("x.zip")))) {
            for (String name : List.of("x-1/bin/tool", "x-1/bin/other", "x-1/doc/a b/page", "x-1/LICENSE", "top")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        Bytes bytes = Bytes.of(Files.readAllBytes(folder.resolve("x.zip")));
        boolean root = FileOnNodeTest.isRoot();
        Attributes attributes = new Attributes(root ? "4711" : null, root ? "4712" : null, "0640");
        Unpacking unpacking = new Unpacking("zip", 1, List.of("bin", "doc/a*"), List.of("*/other"));
        applyAndCheck(
                node,
                new ArchiveResource(
                        path("x"),
                        null,
                        bytes,
                        "sha256:" + bytes.sha256(),
                        attributes,
                        unpacking,
                        null,
                        null,
                        null,
                        null,
                        null));
        assertThat(shell(node, "find x | sort")).isEqualTo("""
                x
                x/.suil-archive
                x/bin
                x/bin/tool
                x/doc
                x/doc/a b
                x/doc/a b/page""");
        assertThat(shell(node, "stat -c %a x x/bin x/bin/tool")).isEqualTo("750\n750\n640");
        if (root) {
            assertThat(shell(node, "find x ! -user 4711 -o ! -group 4712")).isEmpty();
        }
        Resource missing = new ArchiveResource(
                path("y"),
                null,
                bytes,
                "sha256:" + bytes.sha256(),
                Attributes.ANY,
                new Unpacking("zip", 1, List.of("lib"), List.of()),
                null,
                null,
                null,
                null,
                null);
        LocalNode.Output output =
                node.run(missing.plan(node.read(missing), false).operations().get(0));
        assertThat(output.err()).contains("the archive has no lib");
        assertThat(folder.resolve("y")).doesNotExist();
    }

    private static boolean isGnu(LocalNode node) {
        return !node.name().equals("busybox");
    }

    @Test
    void fileStateIsUnknownUnderAChangedArchiveOrCheckout() {
        FileResource file = FileResource.of("/srv/x/conf", Bytes.of("mine"), Attributes.ANY);
        for (Resource brings : List.of(
                archive("/srv/x", "https://x/y.tar", Bytes.of(""), "tar", 0),
                new GitResource("/srv/x", "https://x/y", "main", false, false))) {
            Map<Fact<?, ?>, Object> known = new HashMap<>(FilesSource.predict("/srv/x", FileState.ABSENT));
            brings.reads()
                    .forEach(fact -> known.put(
                            fact, fact.source() instanceof GitTrees ? GitTrees.Tree.ABSENT : FileState.ABSENT));
            known.putAll(FilesSource.predict(
                    "/srv/x/conf",
                    Attributes.ANY
                            .predict(FileState.Type.FILE, FileState.ABSENT, "0644")
                            .withContent(Bytes.of("mine"))));
            Facts facts = Facts.of(known);
            assertThat(file.plan(facts, false)).isEqualTo(Plan.nothing());
            assertThat(file.plan(facts.with(brings.plan(facts, false).predicted()), false)
                            .operations())
                    .hasSize(1);
        }
    }

    @OnEveryNode
    void archiveWithTheWrongDigestIsNotUnpacked(LocalNode node) throws IOException {
        Files.writeString(folder.resolve("x.tar"), "other");
        Resource archive = archive(path("x"), "file://" + folder + "/x.tar", Bytes.of("this one"), "tar", 0);
        LocalNode.Output output =
                node.run(archive.plan(node.read(archive), false).operations().get(0));
        assertThat(output.status()).isNotZero();
        assertThat(output.err()).contains("the file has a different checksum");
        assertThat(folder.resolve("x")).doesNotExist();
    }

    @OnFullNodes
    @Needs(programs = "git")
    void checksOutRequestedVersion(LocalNode node) throws IOException {
        shell(node, """
                export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b HOME=$PWD
                git init -q -b main origin && cd origin
                echo one > f && git add f && git commit -q -m one && git tag v1
                echo two > f && git commit -q -a -m two && git tag -a -m v2 v2
                """);
        String url = "file://" + folder + "/origin";
        applyAndCheck(node, new GitResource(path("t"), url, "v1", false, false));
        assertThat(folder.resolve("t/f")).hasContent("one");
        applyAndCheck(node, new GitResource(path("t"), url, "v2", true, false));
        assertThat(folder.resolve("t/f")).hasContent("two");
        String commit = shell(node, "git -C origin rev-parse v1^{commit}");
        applyAndCheck(node, new GitResource(path("t"), url, commit, false, false));
        assertThat(folder.resolve("t/f")).hasContent("one");
        applyAndCheck(node, new GitResource(path("t"), url, "HEAD", false, false));
        Resource moving = new GitResource(path("t"), url, "main", true, false);
        assertThat(moving.plan(node.read(moving), false)).isEqualTo(Plan.nothing());
        shell(node, """
                export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b HOME=$PWD
                cd origin && echo three > f && git commit -q -a -m three
                """);
        Resource still = new GitResource(path("t"), url, "main", false, false);
        assertThat(still.plan(node.read(still), false)).isEqualTo(Plan.nothing());
        applyAndCheck(node, moving);
        assertThat(folder.resolve("t/f")).hasContent("three");
        applyAndCheck(node, new GitResource(path("t"), "", "HEAD", false, false));
        assertThat(folder.resolve("t")).doesNotExist();
    }

    /**
     * The first commit is requested last. It is not in the shallow clone, so the rest of the history must be fetched.
     */
    @OnFullNodes
    @Needs(programs = "git")
    void shallowCloneChecksOutRequestedVersion(LocalNode node) {
        shell(node, ORIGIN + "echo three > f; git commit -q -a -m three; git tag v3; git branch next\n");
        String first = shell(node, "git -C origin rev-parse main~2");
        String second = shell(node, "git -C origin rev-parse main~1");
        Map<String, String> content = new LinkedHashMap<>();
        content.put("main", "three");
        content.put(second, "two");
        content.put("HEAD", "three");
        content.put("v1", "one");
        content.put("v3", "three");
        content.forEach((version, text) -> {
            applyAndCheck(node, shallow(version, new GitResource.Fetch(1, true, null, false)));
            assertThat(shell(node, "cat t/f; git -C t rev-list --count HEAD")).isEqualTo(text + "\n1");
        });
        shell(node, ORIGIN.lines().findFirst().orElseThrow() + "\ncd origin; git commit -q --allow-empty -m four\n");
        applyAndCheck(node, shallow("main", new GitResource.Fetch(2, true, null, false)));
        assertThat(shell(node, "git -C t rev-list --count HEAD")).isEqualTo("2");
        shell(node, "rm -rf t");
        applyAndCheck(node, shallow("next", new GitResource.Fetch(1, true, null, false)));
        applyAndCheck(node, shallow(first, GitResource.Fetch.ALL));
        assertThat(shell(node, "cat t/f; git -C t rev-list --count origin/main"))
                .isEqualTo("one\n4");
    }

    @OnFullNodes
    @Needs(programs = "git")
    void onlyABranchAsksItsRepositoryByDefault(LocalNode node) {
        shell(node, ORIGIN);
        String commit = shell(node, "git -C origin rev-parse main");
        List<GitResource> trees = Stream.of("main", "HEAD", "v1", commit)
                .map(version -> new GitResource(
                        path(version),
                        "file://" + folder + "/origin",
                        version,
                        GitResource.Update.BRANCH,
                        false,
                        GitResource.Fetch.ALL,
                        Set.of()))
                .toList();
        trees.forEach(tree -> applyAndCheck(node, tree));

        shell(
                node,
                ORIGIN.lines().findFirst().orElseThrow() + "\ncd origin; echo three > f; git commit -q -a -m three\n");
        for (GitResource branch : trees.subList(0, 2)) {
            assertThat(branch.followsItsSource(
                            branch.work(node.read(branch), false).changes()))
                    .isTrue();
            applyAndCheck(node, branch);
        }
        assertThat(shell(node, "cat main/f HEAD/f v1/f " + commit + "/f")).isEqualTo("three\nthree\none\ntwo");

        shell(node, "mv origin gone");
        assertThat(trees).allMatch(tree -> tree.plan(node.read(tree), false).equals(Plan.nothing()));
        assertThat(trees)
                .extracting(tree -> tree.warnings(node.read(tree)).size())
                .containsExactly(1, 1, 0, 0);
    }

    private GitResource shallow(String version, GitResource.Fetch fetch) {
        return new GitResource(
                path("t"), "file://" + folder + "/origin", version, GitResource.Update.ALWAYS, false, fetch, Set.of());
    }

    @OnFullNodes
    @Needs(programs = "git")
    void submodulesCanBeSkipped(LocalNode node) {
        shell(node, ORIGIN + """
                printf '[submodule "sub"]\n\tpath = sub\n\turl = file:///no/such/origin\n' >.gitmodules
                git add .gitmodules
                git update-index --add --cacheinfo "160000,$(git rev-parse HEAD),sub"
                git commit -q -m three
                """);
        String url = "file://" + folder + "/origin";
        Resource whole = new GitResource(path("t"), url, "main", false, false);
        LocalNode.Output output =
                node.run(whole.plan(node.read(whole), false).operations().get(0));
        assertThat(output.err()).contains("/no/such/origin");
        applyAndCheck(
                node,
                new GitResource(
                        path("t"),
                        url,
                        "main",
                        GitResource.Update.NEVER,
                        true,
                        new GitResource.Fetch(0, false, null, false),
                        Set.of()));
    }

    @OnFullNodes
    @Needs(programs = "git")
    void distinguishesBranchesWithTheSameSuffix(LocalNode node) {
        shell(node, ORIGIN + "git branch zeta/main v1\n");
        String url = "file://" + folder + "/origin";
        applyAndCheck(node, new GitResource(path("t"), url, "main", true, false));
        applyAndCheck(node, new GitResource(path("t"), url, "v1", true, false));
        String commit = shell(node, "git -C origin rev-parse main");
        applyAndCheck(node, new GitResource(path("t"), url, commit, true, false));
    }

    @OnFullNodes
    @Needs(programs = "git")
    void forceOverwritesManualChangesExceptInDeclaredFiles(LocalNode node) throws IOException {
        shell(node, ORIGIN);
        GitResource forced = new GitResource(path("t"), "file://" + folder + "/origin", "main", false, true);
        applyAndCheck(node, forced);
        shell(node, "touch -d 2001-01-01 t/f");
        assertThat(forced.plan(node.read(forced), false)).isEqualTo(Plan.nothing());
        Files.writeString(folder.resolve("t/f"), "by hand");
        Resource declared = forced.sparing(Set.of(path("t/f")));
        assertThat(declared.plan(node.read(declared), false)).isEqualTo(Plan.nothing());
        assertThat(forced.plan(node.read(forced), false).changes())
                .containsExactly(new Change.Attribute("files", "f", "as in the commit"));
        applyAndCheck(node, forced);
        assertThat(folder.resolve("t/f")).hasContent("two");
    }

    @OnEveryNode
    void keysAreAddedChangedAndRemoved(LocalNode node) throws IOException {
        String user = System.getProperty("user.name");
        Path home = Files.createDirectory(folder.resolve("home"));
        Path passwd = folder.resolve("passwd");
        Files.writeString(passwd, user + ":x:0:0::" + home + ":/bin/sh\n");
        List<SshKey> one = List.of(SshKey.of("ssh-rsa AAAAone a b", ""));
        List<SshKey> opened = List.of(SshKey.of("ssh-rsa AAAAone c", "no-pty"));
        Path file = home.resolve(".ssh/authorized_keys");
        runKeys(node, passwd, file, new AuthorizedKeyResource(new KeyFile(user, "authorized_keys"), one, false, false));
        assertThat(file).hasContent("ssh-rsa AAAAone a b\n");
        Files.writeString(file, "# ssh-rsa AAAAone off\nssh-rsa AAAAtwo\n" + Files.readString(file));
        runKeys(
                node,
                passwd,
                file,
                new AuthorizedKeyResource(new KeyFile(user, "authorized_keys"), opened, false, false));
        assertThat(file).hasContent("# ssh-rsa AAAAone off\nssh-rsa AAAAtwo\nno-pty ssh-rsa AAAAone c\n");
        runKeys(
                node,
                passwd,
                file,
                new AuthorizedKeyResource(new KeyFile(user, "authorized_keys"), opened, false, true));
        assertThat(file).hasContent("# ssh-rsa AAAAone off\nssh-rsa AAAAtwo\n");
        runKeys(node, passwd, file, new AuthorizedKeyResource(new KeyFile(user, "authorized_keys"), one, true, false));
        assertThat(file).hasContent("# ssh-rsa AAAAone off\nssh-rsa AAAAone a b\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @OnEveryNode
    void newHostKeyReplacesTheOldOne(LocalNode node) throws IOException {
        Path file = Files.writeString(folder.resolve("known_hosts"), """
                # git ssh-rsa AAAAold
                other,GIT ssh-rsa AAAAold
                git ssh-dss AAAAdss

                @revoked git ssh-rsa AAAAold""");
        KeyFile keys = new KeyFile(System.getProperty("user.name"), file.toString());
        applyAndCheck(node, new KnownHostResource(keys, "git", List.of(SshKey.of("ssh-rsa AAAAnew", ""))));
        assertThat(file).hasContent("""
                # git ssh-rsa AAAAold
                git ssh-dss AAAAdss

                @revoked git ssh-rsa AAAAold
                other ssh-rsa AAAAold
                git ssh-rsa AAAAnew
                """);
        applyAndCheck(node, new KnownHostResource(keys, "git", List.of()));
        assertThat(file).hasContent("""
                # git ssh-rsa AAAAold

                @revoked git ssh-rsa AAAAold
                other ssh-rsa AAAAold
                """);
    }

    /** Runs the operation with a separate user database. */
    private static void runKeys(LocalNode node, Path passwd, Path file, AuthorizedKeyResource resource)
            throws IOException {
        var account = new UserAccount(true, 0L, null, Set.of(), null, null, null, null);
        var facts = Facts.of(Map.of(
                UsersSource.of(resource.file().user(), false),
                account,
                SshFiles.of(resource.file().user(), "authorized_keys"),
                new SshFiles.Content(
                        Files.exists(file) ? Bytes.of(Files.readAllBytes(file)) : Bytes.of(""), false, false)));
        Operation planned = resource.plan(facts, true).operations().get(0);
        byte[] input = planned.input();
        Operation here = Operation.of(planned.summary(), planned.script().replace("/etc/passwd", passwd.toString()))
                .withInput(input == null ? new byte[0] : input);
        LocalNode.Output output = node.run(here);
        assertThat(output.status()).as(output.toString()).isZero();
    }

    @OnEveryNode
    void waitSucceedsWhenConditionIsMetAndFailsOnTimeout(LocalNode node) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Resource port = wait(Integer.toString(socket.getLocalPort()));
            assertThat(port.plan(node.read(port), false)).isEqualTo(Plan.nothing());
            node.run(port.plan(node.read(port), true));
        }
        WaitForResource never = new WaitForResource("never", new Command(List.of("false"), false), 1);
        LocalNode.Output output =
                node.run(never.plan(node.read(never), false).operations().get(0));
        assertThat(output.status()).isNotZero();
        assertThat(output.err()).contains("not ready after 1 s");
        Command second = new Command(List.of("[ -e " + path("a") + " ] || { touch " + path("a") + "; false; }"), true);
        node.apply(new WaitForResource("second", second, 20));
        assertThat(folder.resolve("a")).exists();
    }

    private static Resource wait(String name) {
        return Items.declare("wait_for", List.of(name), Map.of(), ReferenceTest.DEBIAN)
                .get(0);
    }

    @OnEveryNode
    void kernelSettingsAreRead(LocalNode node) {
        var known = node.read(Set.of(
                Sysctls.of("kernel/ostype"),
                Sysctls.of("net/ipv4/ip_local_port_range"),
                Sysctls.of("no/such/setting")));
        assertThat(known.get(Sysctls.of("kernel/ostype")).value()).isEqualTo("Linux");
        assertThat(known.get(Sysctls.of("net/ipv4/ip_local_port_range")).value())
                .matches("[0-9]+ [0-9]+");
        assertThat(known.get(Sysctls.of("no/such/setting")).exists()).isFalse();
    }

    /** Declares only the kernel's current values or values that it rejects, so nothing changes on this machine. */
    @OnEveryNode
    void settingsInOneFileAreWrittenTogetherIfTheKernelAcceptsThem(LocalNode node) throws IOException {
        Path file = folder.resolve("conf/x.conf");
        Files.createDirectories(folder.resolve("conf"));
        Files.writeString(file, "# ours\n-kernel.ostype=x\nvm.dirty_ratio = 5");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        Resource[] all = {
            new SysctlResource("kernel/ostype", "Linux", file.toString()),
            new SysctlResource("net/ipv4/tcp_congestion_control", "nosuchthing", file.toString()),
            new SysctlResource("no/such/setting", "1", file.toString()),
            new SysctlResource("vm/dirty_ratio", null, file.toString()),
            new SysctlResource("kernel/ngroups_max", "65536", file.toString())
        };
        LocalNode.Output output = node.run(together(node, all));
        assertThat(output.status()).isEqualTo(1);
        assertThat(output.err()).contains("no.such.setting: the kernel has no such setting");
        if (Files.isWritable(Path.of("/proc/sys/net/ipv4/tcp_congestion_control"))) {
            assertThat(output.err()).contains("the kernel refuses 'nosuchthing' and keeps '");
            assertThat(file).hasContent("# ours\nkernel/ostype = Linux\nkernel/ngroups_max = 65536\n");
        }
        assertThat(shell(node, "stat -c %a conf/x.conf; ls -A conf")).isEqualTo("440\nx.conf");
        assertThat(all[0].plan(node.read(all[0]), false)).isEqualTo(Plan.nothing());

        Resource refused = new SysctlResource("no/such/setting", "1", path("new/x.conf"));
        assertThat(node.run(together(node, refused)).status()).isEqualTo(1);
        assertThat(folder.resolve("new")).doesNotExist();
    }

    /** Combines all resources into one operation, as an apply does. */
    private static Operation together(LocalNode node, Resource... resources) {
        Facts facts = node.read(resources);
        Operation all = resources[0].plan(facts, true).operations().get(0);
        for (Resource next : List.of(resources).subList(1, resources.length)) {
            ShellOperation first = ShellOperation.of(all);
            all = first.doing(first.and(ShellOperation.of(
                            next.plan(facts, true).operations().get(0)))
                    .orElseThrow());
        }
        return all;
    }

    @OnEveryNode
    void readsFactsForOtherResourceTypes(LocalNode node) {
        node.read(
                new HostnameResource("x"),
                new TimezoneResource("Europe/Berlin"),
                new LocaleResource("de_DE.UTF-8", true, false),
                new MountResource("/proc", "", null),
                new SwapResource("/no/such/swap", "", false),
                new AuthorizedKeyResource(new KeyFile("root", "authorized_keys"), List.of(), true, false));
        assertThat(node.read(Set.of(Mounts.of("/proc", ""))).get(Mounts.of("/proc", "")))
                .isEqualTo(Mounts.State.AS_DECLARED);
    }

    private static void applyAndCheck(LocalNode node, Resource resource) {
        assertThat(node.apply(resource).operations()).isNotEmpty();
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
        node.run(resource.plan(node.read(resource), true));
        assertThat(resource.plan(node.read(resource), false)).isEqualTo(Plan.nothing());
    }
}
