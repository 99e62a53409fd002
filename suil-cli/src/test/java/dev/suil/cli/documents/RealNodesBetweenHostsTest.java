package dev.suil.cli.documents;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the cookbook's recipes for environments and for values from hosts. Real clients judge the result. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03", "db-01", "lb-01"},
        programs = "git",
        packages = Debs.READY)
final class RealNodesBetweenHostsTest {

    private static final String DB = "db-01.example.com";
    private static final String SPARE = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO, DB, SPARE);

    @TempDir
    Path home;

    private CookbookFleet fleet;

    @BeforeEach
    void applyTheFleet() throws IOException {
        fleet = CookbookFleet.in(home, nodes)
                .with(Map.of(
                        "192.0.2.21",
                        nodes.host(DB).address(),
                        "192.0.2.31",
                        nodes.host(SPARE).address()));
    }

    @Test
    void productionRefusesStagingAndEachMigratesOnce() throws IOException {
        FollowedPage.of(Path.of("../docs/reference/secrets.md")).section("Keys").follow(fleet.suil(), false);
        for (String host : List.of(ONE, TWO)) {
            nodes.shell(
                    host,
                    "echo 'echo migrated >>/root/log' >/usr/local/bin/migrate; chmod +x /usr/local/bin/migrate; apt-get install -y postgresql-client-15");
        }

        fleet.follow("Keep staging and production apart");

        String password = sh(0, "suil decrypt data/roles/db.yaml:postgresql.users.shop.password");
        assertThat(password).matches("[A-Za-z0-9]{32}");
        String login = "PGCONNECT_TIMEOUT=3 PGPASSWORD=%s psql -h %s -U shop -tAc 'SELECT current_user' 2>&1 || true"
                .formatted(password, nodes.host(DB).address());
        assertThat(nodes.shell(ONE, login)).isEqualTo("shop");
        assertThat(nodes.shell(TWO, login)).contains("no pg_hba.conf entry");
        fleet.awaitServers(ONE + " UP");
        assertThat(List.of(nodes.shell(ONE, "cat /root/log"), nodes.shell(TWO, "cat /root/log")))
                .containsOnly("migrated");
        assertThat(nodes.shell(SPARE, "grep -rh example.com /etc/prometheus")).contains(ONE, TWO, DB, LB);

        // A firewall rule whose lookup is empty admits nobody.
        sh(0, """
        cat >>data/nodes/db-01.example.com.yaml <<'END'
        modules: [firewall]
        firewall:
          open:
            postgresql:
              from: !replace [!LOOKUP {field: deployment.ssh_host, role: lb, self: only, optional: yes}]
        END
        suil apply --role db --confirm --module firewall""");
        assertThat(nodes.shell(ONE, login)).contains("timeout expired");
        nodes.shell(DB, "nft flush ruleset");
        assertThat(nodes.shell(ONE, login)).isEqualTo("shop");

        sh(0, "rm data/nodes/web-01.*; suil apply --role db --confirm --module postgresql");
        assertThat(nodes.shell(ONE, login)).contains("Connection refused");
    }

    @Test
    void backupHostAdmitsGeneratedKeysAndACloneRemovesNone() throws IOException {
        String login =
                "ssh -i /etc/backup-key -o BatchMode=yes -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR backups@%s id -un 2>&1 || true"
                        .formatted(nodes.host(SPARE).address());

        assertThat(fleet.follow("Admit the keys that hosts generate"))
                .contains("trusts a new value from the host " + ONE);

        sh(0, "git add . && git commit -m Keys && git clone . ~/clone");
        assertThat(sh(3, "cd ~/clone; suil apply --role backup --confirm")).contains("suil facts --all");
        assertThat(List.of(nodes.shell(ONE, login), nodes.shell(TWO, login))).containsOnly("backups");
        sh(0, "cd ~/clone; suil facts --all && suil apply --all --dry-run --detailed-exit-code");

        nodes.shell(ONE, "mv /etc/backup-key /etc/old-key; rm /etc/backup-key.pub");
        sh(0, "suil apply --role web --confirm && suil apply --role backup --confirm");
        assertThat(sh(1, "cd ~/clone; suil apply --role backup --confirm")).contains("suil facts --node " + ONE);
        assertThat(nodes.shell(ONE, login)).isEqualTo("backups");
        assertThat(nodes.shell(ONE, login.replace("backup-key", "old-key"))).contains("Permission denied");

        sh(0, "rm data/nodes/web-*; suil apply --role backup --confirm");
        assertThat(nodes.shell(TWO, login)).contains("Permission denied");
    }

    private String sh(int exit, String script) throws IOException {
        SuilCommand.Result result = fleet.suil().shell(script);
        assertThat(result.exit()).as("%s\n%s", script, result.all()).isEqualTo(exit);
        return result.all().strip();
    }
}
