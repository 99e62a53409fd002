package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the recipes of {@code docs/cookbook.md} that need fresh hosts and ready modules. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = {Debs.READY, Debs.PODMAN})
final class RealNodesReadyRecipesTest {

    private static final String SERVER = "web-01.example.com";
    private static final String VAULT = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(SERVER, VAULT);
    private final Host server = nodes.host(SERVER);

    @TempDir
    private Path home;

    private SuilCommand suil;
    private FollowedPage page;

    @BeforeEach
    void createTheWorkspace() throws IOException {
        nodes.reset(SERVER);
        Path knownHosts = Files.copy(Path.of(server.knownHosts()), home.resolve("known_hosts"));
        Path config = Files.writeString(
                home.resolve("ssh_config"),
                "UserKnownHostsFile %s\nUser deploy\nIdentityFile %s\n".formatted(knownHosts, server.identityFile()));
        suil = SuilCommand.in(Files.createDirectory(home.resolve("workspace")), home);
        Path data = Files.createDirectory(suil.folder().resolve("data"));
        Files.writeString(data.resolve("common.yaml"), "edition: 2\ndeployment: {ssh_config_file: " + config + "}\n");
        page = FollowedPage.of(Path.of("../docs/cookbook.md"))
                .with(Map.of(
                        "192.0.2.14", server.address(),
                        "192.0.2.22", server.address(),
                        "192.0.2.23", server.address(),
                        "192.0.2.30", nodes.host(VAULT).address()));
    }

    @Test
    void freshServerAdmitsOnlyItsUserOnTheNewPort() throws IOException {
        String key = Files.readString(Path.of(server.identityFile() + ".pub"));
        page = page.with(Map.of("ANNS_SSH_KEY", key.strip()));
        String ssh = "ssh -F " + home.resolve("ssh_config") + " -o BatchMode=yes -p %d %s@$ADDRESS sudo id -un || true";

        follow("Set up a fresh server");
        assertThat(nodes.outside(SERVER, ssh.formatted(2222, "ann"))).isEqualTo("root");
        assertThat(nodes.outside(SERVER, ssh.formatted(2222, "root"))).contains("Permission denied");

        follow("Change the SSH port");
        assertThat(nodes.outside(SERVER, ssh.formatted(2223, "ann"))).isEqualTo("root");
    }

    @Test
    void newHostGetsTheFilesAndDatabasesWithTheNewPassword() throws IOException {
        nodes.reset(VAULT);
        String key = nodes.shell(VAULT, """
                useradd -m vault && install -d -o vault ~vault/.ssh && ssh-keygen -q -t ed25519 -N '' -f /root/vault &&
                cp /root/vault.pub ~vault/.ssh/authorized_keys && cat /root/vault""");
        page = page.with(Map.of(
                "VAULT_SSH_KEY",
                '"' + key.replace("\n", "\\n") + '"',
                "VAULT_HOST_KEY",
                nodes.shell(VAULT, "cat /etc/ssh/ssh_host_ed25519_key.pub")));
        follow("Back up files and databases");
        nodes.shell(SERVER, """
                cd / && echo photo >/srv/upload && mariadb blog -e 'CREATE TABLE posts AS SELECT 7 AS id' &&
                runuser -u postgres -- psql shop -c 'CREATE TABLE orders AS SELECT 42 AS id' &&
                redis-cli set basket full && systemctl start restic-backup""");
        follow("Change the backup password");
        nodes.reset(SERVER);

        String printed = follow("Restore onto a new host");

        assertThat(printed).doesNotContain("ERROR");
        assertThat(nodes.shell(SERVER, """
                        cd / && cat /srv/upload && mariadb blog -Ne 'SELECT id FROM posts' &&
                        runuser -u postgres -- psql shop -tAc 'SELECT id FROM orders' && redis-cli get basket &&
                        systemctl is-active restic-backup.timer""").lines()).containsExactly("photo", "7", "42", "full", "active");
        assertThat(nodes.shell(SERVER, "systemctl start restic-backup && restic-backup list keys -q")
                        .lines())
                .hasSize(1);
    }

    @Test
    void containersServeAfterABrokenReleaseAndAReboot() throws IOException {
        nodes.reset(VAULT);
        nodes.shell(VAULT, "apt-get -q -y --no-install-recommends install podman crun");
        nodes.script("past", VAULT, "container-images");
        nodes.shell(VAULT, """
                for tag in 1 broken; do podman tag localhost/shop:$tag registry.example.com/shop:$tag; done
                podman tag localhost/shop:2 registry.example.com/database:17
                mkdir -p /etc/containers/systemd/container.d
                printf '[Container]\\nCgroupsMode=disabled\\n' >/etc/containers/systemd/container.d/nested.conf""");
        FollowedPage.of(Path.of("../docs/reference/secrets.md")).section("Keys").follow(suil, false);

        assertThat(follow("Run an application of containers")).contains("the shop cannot start");
        follow("Run one container as a service");
        nodes.reboot(VAULT);

        String get = "curl -fsS --retry 5 --retry-all-errors http://127.0.0.1:%d/version 2>/dev/null";
        assertThat(nodes.shell(VAULT, get.formatted(8080))).isEqualTo("1");
        assertThat(nodes.shell(VAULT, get.formatted(8081))).isEqualTo("1");
    }

    private String follow(String heading) throws IOException {
        return page.section(heading).follow(suil, true);
    }
}
