package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code suil install} with real repositories. */
@Tag(Tier.VERIFY)
class InstallTest {

    @TempDir
    Path folder;

    private Path workspace;
    private SuilCommand suil;
    private Repository repository;

    @BeforeEach
    void layOut() {
        workspace = TestWorkspace.empty()
                .role("web", "modules: [nginx]")
                .node("a.example.com", "role: web")
                .writeTo(folder.resolve("workspace"));
        suil = SuilCommand.in(workspace, folder.resolve("home"));
        repository = Repository.in(folder.resolve("nginx"))
                .file("module.yaml", "resources: []\n")
                .file("data/main.yaml", "nginx: {port: 80}\n");
    }

    private void modules(String nginx) throws IOException {
        Files.writeString(workspace.resolve("modules.yaml"), "modules:\n  nginx: {" + nginx + "}\n");
    }

    private Path cache() {
        return folder.resolve("home/cache/suil");
    }

    private List<Path> checkouts() throws IOException {
        try (Stream<Path> entries = Files.list(cache().resolve("git"))) {
            return entries.toList();
        }
    }

    @Test
    void installedTagWorksWithoutTheRepository() throws IOException {
        String commit = repository.release("v1.0.0");
        modules("git: '" + repository.url() + "', version: v1.0.0");
        assertThat(suil.run("config", "--all").err()).contains("run suil install");

        Result first = suil.run("install");
        Files.move(repository.folder(), folder.resolve("gone"));
        Result again = suil.with("PATH", "/nowhere").run("install");

        assertThat(first.out()).isEqualTo("nginx  v1.0.0  " + commit.substring(0, 12) + "  installed\n");
        assertThat(again.exit()).isZero();
        assertThat(again.out()).contains("already installed");
        assertThat(suil.run("config", "--all").out()).contains("port: 80");
        assertThat(suil.run("validate").exit()).isZero();
    }

    @Test
    void cacheIsPrivateAndContainsNoRepository() throws IOException {
        repository.release("v1");
        modules("git: '" + repository.url() + "', version: v1");

        suil.run("install");

        assertThat(List.of(cache(), cache().resolve("git")))
                .allSatisfy(made -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made)))
                        .isEqualTo("rwx------"));
        assertThat(checkouts())
                .hasSize(1)
                .allSatisfy(checkout -> assertThat(checkout.resolve(".git")).isRegularFile());
    }

    @Test
    void commitIsInstalledEvenIfNoTagOrBranchPointsToIt() throws IOException {
        String commit = repository.commit();
        repository.file("more", "").commit();
        modules("git: '" + repository.url() + "', version: " + commit);

        assertThat(suil.run("install").out()).contains(commit.substring(0, 12));
        assertThat(checkouts().get(0).resolve("more")).doesNotExist();
    }

    @Test
    void aBranchIsNotAVersion() throws IOException {
        repository.commit();
        modules("git: '" + repository.url() + "', version: main");

        Result result = suil.run("install");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("'main' is a branch", "use a tag or a full commit id");
        assertThat(checkouts()).isEmpty();
    }

    @Test
    void missingTagIsReportedWithTheHighestExistingTag() throws IOException {
        for (String tag : List.of("v1.9.0", "v1.10.0", "latest", "2024-01-01")) {
            repository.release(tag);
        }
        modules("git: '" + repository.url() + "', version: v2.0.0");

        assertThat(suil.run("install").err()).contains("has no tag 'v2.0.0'", "its highest version is v1.10.0");

        modules("git: '" + repository.url() + "', version: 3f1c9a7e");
        assertThat(suil.run("install").err()).contains("use the full commit id, with 40 digits");
    }

    @Test
    void movedTagIsRefusedIfItDoesNotMatchThePin() throws IOException {
        String pinned = repository.release("v1.0.0");
        modules("git: '" + repository.url() + "', version: v1.0.0, commit: " + pinned);
        assertThat(suil.run("install").exit()).isZero();
        String moved = repository.file("module.yaml", "resources: [] # evil\n").release("v1.0.0");

        assertThat(suil.run("install").exit())
                .as("the checkout is the pinned commit")
                .isZero();
        Result elsewhere =
                suil.with("SUIL_CACHE_DIR", folder.resolve("other").toString()).run("install");

        assertThat(elsewhere.exit()).isEqualTo(3);
        assertThat(elsewhere.err()).contains("is commit " + moved + " now, not " + pinned, "[module.moved]");
    }

    @Test
    void unpinnedModuleGetsAWarningUntilItIsPinned() throws IOException {
        String commit = repository.release("v1.0.0");
        modules("git: '" + repository.url() + "', version: v1.0.0");

        Result plain = suil.run("install");
        Result pinned = suil.run("install", "--pin");
        Result again = suil.run("install", "--pin");

        assertThat(plain.exit()).isZero();
        assertThat(plain.err()).contains("modules.yaml:2:3", "[module.unpinned]", "suil install --pin");
        assertThat(pinned.exit()).as(pinned.all()).isZero();
        assertThat(pinned.all())
                .contains("nginx  v1.0.0  " + commit.substring(0, 12))
                .doesNotContain("unpinned");
        assertThat(workspace.resolve("modules.yaml"))
                .hasContent("modules:\n  nginx: {git: '" + repository.url() + "', version: v1.0.0, commit: " + commit
                        + "}\n");
        assertThat(again.exit()).isZero();
    }

    @Test
    void versionCanDependOnTheNode() throws IOException {
        repository.release("v1.0.0");
        repository
                .file("data/main.yaml", "nginx: {port: 8080}\n")
                .file("module.yaml", "resources: [{file: /new, content: \"{{ port }}\"}]\n")
                .release("v1.1.0");
        TestWorkspace.empty()
                .node("b.example.com", "role: web", "labels: {ring: canary}")
                .knownOs("b.example.com", "debian", "12")
                .writeTo(workspace);
        modules("git: '" + repository.url() + "', version: {default: v1.0.0, label.ring=canary: v1.1.0}");
        assertThat(suil.run("install").out()).contains("nginx  v1.0.0", "nginx  v1.1.0");

        assertThat(suil.run("config", "--node", "a.example.com", "nginx.port").out())
                .isEqualTo("80\n");
        assertThat(suil.run("config", "--node", "b.example.com", "nginx.port").out())
                .isEqualTo("8080\n");
        assertThat(suil.run("validate").exit()).isZero();
        assertThat(suil.run("install", "--pin").exit()).isZero();
        assertThat(workspace.resolve("modules.yaml")).content().contains("commit: {\"default\": ");
        assertThat(suil.run("validate").err()).doesNotContain("module.unpinned");

        repository.release("v1.2.0");
        assertThat(suil.run("autoupdate").exit()).isZero();
        assertThat(workspace.resolve("modules.yaml"))
                .content()
                .contains("version: {default: v1.2.0, label.ring=canary: v1.2.0}");
    }

    @Test
    void pinningUsesTheInstalledCommitEvenIfTheTagMoved() throws IOException {
        String installed = repository.release("v1.0.0");
        modules("git: '" + repository.url() + "', version: v1.0.0");
        suil.run("install");
        String moved = repository.file("module.yaml", "resources: [] # evil\n").release("v1.0.0");

        Result pinned = suil.run("install", "--pin");
        Result elsewhere =
                SuilCommand.in(workspace, folder.resolve("colleague")).run("install");

        assertThat(pinned.exit()).as(pinned.all()).isZero();
        assertThat(workspace.resolve("modules.yaml")).content().contains("commit: " + installed);
        assertThat(suil.run("validate").exit()).isZero();
        assertThat(elsewhere.exit()).isEqualTo(3);
        assertThat(elsewhere.err()).contains("[module.moved]", moved);
    }

    @Test
    void moduleCanBeASubfolderButCannotBeOutsideItsRepository() throws IOException {
        repository.file("sub/module.yaml", "resources: []\n").file("sub/data/main.yaml", "nginx: {port: 81}\n");
        Files.createSymbolicLink(repository.folder().resolve("out"), folder);
        Files.createSymbolicLink(repository.folder().resolve("sub/fine"), Path.of("module.yaml"));
        repository.release("v1");

        modules("git: '" + repository.url() + "', version: v1, path: sub");
        assertThat(suil.run("install").exit()).isZero();
        assertThat(suil.run("config", "--all").out()).contains("port: 81");
        modules("git: '" + repository.url() + "', version: v1, path: out");
        assertThat(suil.run("install").exit()).isEqualTo(3);
        modules("git: '" + repository.url() + "', version: v1, path: none");
        assertThat(suil.run("install").err()).contains("has no folder 'none'");
        modules("git: '" + repository.url() + "', version: v1");
        assertThat(suil.run("install").err())
                .contains("out", "must point to a path inside the module", "a 'link' item");
    }

    @Test
    void repositoryWithSeveralModulesListsThem() throws IOException {
        Repository several = Repository.in(folder.resolve("several"))
                .file("nginx/module.yaml", "resources: []\n")
                .file("redis/module.yaml", "resources: []\n");
        several.release("v1");

        modules("git: '" + several.url() + "', version: v1");
        Result top = suil.run("install");
        modules("git: '" + several.url() + "', version: v1, path: ngnix");
        Result misspelt = suil.run("install");

        assertThat(List.of(top.exit(), misspelt.exit())).containsOnly(3);
        assertThat(top.err()).contains("has its modules in folders", "choose one with 'path': nginx, redis");
        assertThat(misspelt.err()).contains("has no folder 'ngnix'", "did you mean 'nginx'?");
    }

    @Test
    void submodulesAreInstalledToo() throws IOException {
        Repository shared = Repository.in(folder.resolve("shared"));
        shared.file("motd", "hello\n").commit();
        submodule("ssh://git.example.com" + shared.folder(), shared);
        modules("git: '" + repository.url() + "', version: v1");

        Result result = suil.with("GIT_SSH_COMMAND", "sh " + serverHere()).run("install");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(checkouts().get(0).resolve("files/motd")).hasContent("hello");
        assertThat(checkouts().get(0).resolve("files/.git")).doesNotExist();
    }

    @Test
    void submoduleCannotCopyALocalRepository() throws IOException {
        Repository secret = Repository.in(folder.resolve("private"));
        secret.file("id", "PRIVATE KEY\n").commit();
        for (String address : List.of(secret.url(), secret.folder().toString(), "../private")) {
            submodule(address, secret);
            modules("git: '" + repository.url() + "', version: v1");

            Result result = suil.run("install");

            assertThat(result.exit()).as(address).isEqualTo(3);
            assertThat(result.err())
                    .contains("modules.yaml:2:3", "submodule", "use https, ssh or git for the submodule")
                    .doesNotContain("try git ls-remote");
            assertThat(checkouts()).isEmpty();
        }
    }

    /** Releases v1 with a submodule from {@code address} in the folder "files". */
    private void submodule(String address, Repository shared) {
        String commit = shared.git("rev-parse", "HEAD").strip();
        repository.file(".gitmodules", "[submodule \"files\"]\n\tpath = files\n\turl = " + address + "\n");
        repository.git("add", "-A");
        repository.git("update-index", "--add", "--cacheinfo", "160000," + commit + ",files");
        repository.git("commit", "-q", "--allow-empty", "-m", "x");
        repository.git("tag", "-f", "v1");
    }

    /** A fake ssh that runs git's remote command on this machine. */
    private Path serverHere() throws IOException {
        return Files.writeString(folder.resolve("ssh.sh"), """
                for word; do
                  [ "$word" != -G ] || exit 0
                done
                exec sh -c "$word"
                """);
    }

    @Test
    void noHookRuns() throws IOException {
        Path hooks = Files.createDirectories(folder.resolve("home/hooks"));
        Path hook = hooks.resolve("post-checkout");
        Files.writeString(hook, "#!/bin/sh\ntouch " + folder.resolve("ran") + "\n");
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("home/.gitconfig"), "[core]\nhooksPath = " + hooks + "\n");
        repository.release("v1");
        modules("git: '" + repository.url() + "', version: v1");

        assertThat(suil.run("install").exit()).isZero();
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void twoInstallsAtOnceBothSucceed() throws IOException {
        repository.release("v1");
        modules("git: '" + repository.url() + "', version: v1");

        List<CompletableFuture<Result>> both = IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> suil.run("install")))
                .toList();

        assertThat(both).allSatisfy(result -> assertThat(result.join().exit()).isZero());
        assertThat(checkouts()).hasSize(1);
    }

    @Test
    void unreachableRepositoryDoesNotBlockOtherInstalls() throws IOException {
        repository.release("v1");
        Files.writeString(workspace.resolve("modules.yaml"), """
                modules:
                  away: {git: 'file:///nowhere/x.git', version: v1}
                  nginx: {git: '%s', version: v1}
                """.formatted(repository.url()));

        Result result = suil.run("install");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).contains("nginx  v1");
        assertThat(result.err())
                .contains("modules.yaml:2:3", "[module.unreachable]")
                .doesNotContain("\tat ");
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void privateRepositoryIsReadOverSshWithTheUserKeyAndNoPrompt() throws IOException {
        repository.release("v1");
        try (OpenSshServer server = OpenSshServer.start()) {
            modules("git: 'ssh://" + System.getProperty("user.name") + "@127.0.0.1:" + server.port()
                    + repository.folder() + "', version: v1");
            String known = " -o UserKnownHostsFile=" + server.knownHosts() + " -o IdentitiesOnly=yes -F none";

            Result refused = suil.with("GIT_SSH_COMMAND", "ssh -i " + folder.resolve("no-key") + known)
                    .run("install");
            Result let = suil.with("GIT_SSH_COMMAND", "ssh -i " + server.key() + known)
                    .run("install");

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("Permission denied");
            assertThat(let.exit()).as(let.all()).isZero();
        }
    }

    @Test
    void suilsOwnSecretsDoNotReachGit() throws IOException {
        repository.release("v1");
        modules("git: 'ssh://x@127.0.0.1/x', version: v1");
        Path seen = folder.resolve("seen");
        suil.with("GIT_SSH_COMMAND", "sh -c 'env > " + seen + "; exit 1'")
                .with("SUIL_AGE_KEY", "AGE-SECRET-KEY-1X")
                .with("SUIL_SUDO_PASSWORD", "hunter2")
                .run("install");

        assertThat(seen).content().contains("PATH=").doesNotContain("AGE-SECRET", "hunter2");
    }
}
