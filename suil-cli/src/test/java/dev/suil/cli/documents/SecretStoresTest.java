package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page on secrets from the environment with the real stores. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
final class SecretStoresTest {

    private static final String PASSWORD = "it's \"$tr0ub4dor\"";

    @TempDir
    Path home;

    private EmbeddedNode host;
    private FollowedPage page;
    private SuilCommand suil;

    @BeforeEach
    void followTheOpening() throws IOException {
        host = EmbeddedNode.builder()
                .root(Files.createDirectory(home.resolve("host")))
                .start();
        Path workspace = TestWorkspace.empty()
                .common("deployment: " + new ObjectMapper().writeValueAsString(host.deployment()))
                .node("web-01.example.com", "role: web")
                .module(
                        "shop",
                        "module.yaml",
                        "resources: [{file: " + host.root() + "/conf, content: '{{ password }}'}]")
                .writeTo(home.resolve("workspace"));
        suil = SuilCommand.in(workspace, home).with("VALUE", PASSWORD);
        page = FollowedPage.of(Pages.DOCS.resolve("reference/secret-stores.md"));
        page.opening().follow(suil, true);
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @Test
    @Needs(programs = "sops")
    void sopsSetsTheVariableAndItsFileIsNoLayer() throws IOException {
        WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
        suil = suil.with(Map.of("SOPS_AGE_KEY", key.identity(), "SOPS_AGE_RECIPIENTS", key.recipient()));
        sh("printf 'SHOP_PASSWORD: %s\\n' \"$VALUE\" >secrets.yaml && sops encrypt --in-place secrets.yaml");

        follow("SOPS");

        for (String file : List.of("data/modules/shop.yaml", "data/modules/shop.json")) {
            sh("mkdir -p data/modules && echo '{\"shop\": {\"password\": \"x\"}}' >" + file + " && sops encrypt -i "
                    + file);
            SuilCommand.Result refused = suil.run("apply", "--all", "--confirm");
            assertThat(refused.exit()).isEqualTo(3);
            assertThat(refused.all()).contains(file, "sops exec-env");
            Files.delete(suil.folder().resolve(file));
        }
    }

    @Test
    @Needs(programs = {"pass", "gpg"})
    void passSetsTheVariable() throws IOException {
        try {
            sh("""
                    gpg --quiet --batch --passphrase '' --quick-generate-key ann@example.com future-default
                    pass init ann@example.com && printf '%s\\nlogin: shop\\n' "$VALUE" | pass insert --multiline shop/password""");

            follow("pass");
        } finally {
            sh("gpgconf --kill all");
        }
    }

    @Test
    @Needs(programs = "vault")
    void vaultSetsTheVariable() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        suil = suil.with(Map.of("VAULT_ADDR", "http://127.0.0.1:" + port, "VAULT_TOKEN", "root"));
        ProcessBuilder server = suil.process()
                .command("vault", "server", "-dev", "-dev-root-token-id=root", "-dev-listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true);
        Process vault = server.start();
        try {
            assertThat(vault.inputReader(StandardCharsets.UTF_8)
                            .lines()
                            .anyMatch(line -> line.startsWith("Root Token")))
                    .isTrue();
            sh("vault kv put secret/shop password=\"$VALUE\"");

            follow("Vault or OpenBao");
        } finally {
            vault.destroyForcibly().onExit().join();
        }
    }

    @Test
    void fileSetsTheVariable() throws IOException {
        page.section("A file").follow(suil, true);
        sh("suil apply --all --confirm");

        assertThat(host.root().resolve("conf")).hasContent("correct horse $taple");
    }

    private void follow(String section) throws IOException {
        assertThat(page.section(section).follow(suil, true)).doesNotContain("tr0ub4dor");
        assertThat(host.root().resolve("conf")).content().isEqualTo(PASSWORD);
    }

    private void sh(String script) throws IOException {
        SuilCommand.Result result = suil.shell(script);
        assertThat(result.exit()).as(result.all()).isZero();
    }
}
