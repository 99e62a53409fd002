package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans a host using only a shell. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class ShellPlanTest {

    @TempDir
    Path folder;

    private Path root;
    private WorkspaceFolder workspace;

    @BeforeEach
    void oneHost() throws IOException {
        root = Files.createDirectory(folder.resolve("root"));
        workspace = new WorkspaceFolder(folder.resolve("workspace"))
                .file("data/common.yaml", "")
                .file("data/roles/web.yaml", "modules: [motd]\n")
                .file("data/nodes/a.yaml", "role: web\nmotd: {text: hello}\n")
                .file("modules/motd/module.yaml", """
                        resources:
                          - file: %s/motd
                            content: "{{ text }} from {{ host.hostname }}"
                            notify: tell
                        handlers:
                          tell: {command: ["true"]}
                        """.formatted(root));
    }

    @Test
    void planListsChangesAndIsReadableWithoutScripts() throws IOException {
        NodePlan plan = open().plan("a", ShellPlanTest::shell);

        assertThat(plan.toString())
                .contains("file " + root + "/motd", "+hello from ", "handler motd/tell")
                .doesNotContain("printf", "set -e");
        assertThat(root.resolve("motd")).doesNotExist();
        assertThat(workspace.root().resolve("facts")).doesNotExist();
    }

    @Test
    void convergedHostHasAnEmptyPlan() throws IOException {
        String hostname = new String(shell("uname -n"), StandardCharsets.UTF_8).strip();
        Files.writeString(root.resolve("motd"), "hello from " + hostname);

        assertThat(open().plan("a", ShellPlanTest::shell).isEmpty()).isTrue();
    }

    @Test
    void unrelatedShellOutputIsIgnored() throws IOException {
        NodePlan plan = open().plan("a", script -> shell("echo Welcome; " + script + "echo bye"));

        assertThat(plan.isEmpty()).isFalse();
    }

    @Test
    void aShellThatEndsEarlyIsAFailure() {
        assertThatThrownBy(() -> open().plan("a", script -> new byte[0]))
                .isInstanceOf(IOException.class)
                .hasMessage("the shell ended before it had read the OS");
    }

    @Test
    void aSecretNeedsItsKeyAndIsNotInThePlan() throws IOException {
        Age.NewKey key = Age.newKey();
        byte[] secret = Age.encrypt("tr0ub4dor".getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient()));
        workspace.file("data/nodes/a.yaml", "role: web\nmotd: {text: " + SecretSyntax.BRACKETS.write(secret) + "}\n");

        assertThatThrownBy(() -> open().plan("a", ShellPlanTest::shell))
                .isInstanceOfSatisfying(
                        SuilException.class,
                        e -> assertThat(e.problems())
                                .extracting(Problem::code)
                                .containsOnly(ProblemCode.SECRET_NO_KEY));

        assertThat(open().plan(Run.node("a"), "a", ShellPlanTest::shell, List.of(key.identity()))
                        .toString())
                .contains("content differs (secret)")
                .doesNotContain("tr0ub4dor");
    }

    private OpenWorkspace open() {
        return Suil.open(workspace.root(), WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
    }

    private static byte[] shell(String script) throws IOException {
        Process process = new ProcessBuilder("sh").start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(script.getBytes(StandardCharsets.UTF_8));
        }
        return process.getInputStream().readAllBytes();
    }

    @Test
    void endlessOsReleaseFailsTheNodeAtOnce() {
        assertThatThrownBy(() -> Suil.open(folder.resolve("workspace"))
                        .plan("a", script -> shell(script.replace("/etc/os-release", "/dev/zero"))))
                .hasMessageContaining("/etc/os-release on the node is larger than 64 KiB");
    }

    @Test
    void fullNameIsFoundAfterManyBlockedNames() throws IOException {
        String own = new String(shell("uname -n"), StandardCharsets.UTF_8).strip();
        Path hosts = Files.writeString(
                folder.resolve("hosts"),
                "0.0.0.0 ads.example.com\n".repeat(500_000) + "# old.example.com " + own
                        + "\n127.0.1.1\tfull.example.com " + own + "\n");
        workspace.file("modules/motd/module.yaml", "resources: [{file: " + root + "/a, content: '{{ host.fqdn }}'}]");

        assertThat(Suil.open(folder.resolve("workspace"))
                        .plan("a", script -> shell(script.replace("/etc/hosts", hosts.toString())))
                        .toString())
                .contains("+full.example.com");
    }
}
