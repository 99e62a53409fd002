package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that refuse a login with a reason, or record the session. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = {"web-01", "web-03@trixie"})
final class RealNodesLoginsTest {

    private static final String OLDER = "web-01.example.com";

    /** Its sshd blocks an address after several failed logins. */
    private static final String NEWER = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(OLDER, NEWER);

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void bootingHostIsWaitedForWithoutTheBootstrapLogin(String connector) {
        nodes.reset(NEWER);
        nodes.script("past", NEWER, "still-booting");

        SuilCommand.Result result = site(NEWER, "deploy", "connector: " + connector, "bootstrap: {ssh_user: root}")
                .apply("--all");

        assertThat(result.all()).doesNotContain("bootstrap");
        assertThat(nodes.shell(NEWER, "cat /etc/note")).isEqualTo("hello");
    }

    @ParameterizedTest
    @CsvSource({"ssh,false", "ssh,true", "openssh,false", "openssh,true"})
    void refusedLoginShowsTheTextOfTheServer(String connector, boolean password) {
        nodes.reset(OLDER);
        nodes.shell(OLDER, "echo 'Closed until noon' >/etc/nologin");
        if (password) {
            nodes.shell(
                    OLDER,
                    "echo 'PubkeyAuthentication no\nPasswordAuthentication yes' >/etc/ssh/sshd_config.d/0.conf; systemctl reload ssh");
        }
        ExampleSite site = site(
                OLDER,
                "admin",
                "connector: " + connector,
                "ssh_password: " + nodes.host(OLDER).password());

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.exit()).isNotZero();
        assertThat(result.all()).containsIgnoringWhitespaces("the server says: Closed until noon");
    }

    @Test
    void runWithSecretsWarnsIfSudoRecordsItAndTheDocumentedRuleEndsThat() {
        nodes.reset(OLDER);
        nodes.logCommands(OLDER);
        nodes.shell(
                OLDER,
                "echo 'Defaults log_input, log_output, requiretty\nDefaults:deploy !requiretty' >/etc/sudoers.d/audit");
        ExampleSite site = site(OLDER, "deploy");
        assertThat(site.apply("--all").all()).doesNotContain("sudo records");

        Age.NewKey key = Age.newKey();
        site.file("data/recipients.txt", key.recipient() + "\n");
        SuilCommand suil = site.suil().with("SUIL_AGE_KEY", key.identity());
        site.file(
                "data/roles/own.yaml",
                "modules: [own]\nown:\n  text: " + suil.run("encrypt", "hidden").out());
        assertThat(suil.run(ExampleSite.applyArguments("--all")).all())
                .containsIgnoringWhitespaces("sudo records this session (log_input, log_output)");
        Traffic before = nodes.traffic(OLDER);
        assertThat(suil.run(ExampleSite.applyArguments("--all")).all()).contains("sudo records", "nothing to do");
        assertThat(nodes.traffic(OLDER).since(before)).isEqualTo(new Traffic(1, 1));

        nodes.shell(OLDER, """
                rm -r /var/log/sudo-io /etc/note
                echo 'deploy ALL=(ALL) NOPASSWD: NOLOG_INPUT: NOLOG_OUTPUT: ALL' >/etc/sudoers.d/zz
                """);
        assertThat(suil.run(ExampleSite.applyArguments("--all")).all()).doesNotContain("sudo records");
        assertThat(nodes.shell(OLDER, "cat /etc/note; test ! -e /var/log/sudo-io"))
                .isEqualTo("hidden");
    }

    private ExampleSite site(String host, String user, String... settings) {
        return ExampleSite.in(scratch, nodes.host(host))
                .file("data/roles/own.yaml", "modules: [own]\nown: {text: hello}\n")
                .file("modules/own/module.yaml", "resources: [{file: /etc/note, content: '{{ text }}'}]\n")
                .node(nodes.host(host), "own", user, "  " + String.join("\n  ", settings));
    }
}
