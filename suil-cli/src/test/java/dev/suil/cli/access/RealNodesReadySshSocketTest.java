package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Tests hosts on which {@code ssh.socket} starts the SSH server. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesReadySshSocketTest {

    private static final String BOOKWORM = "web-01.example.com";
    private static final String TRIXIE = "web-03.example.com";

    /** Prints the state of the socket and the service, and fails unless systemd knows the process that listens. */
    private static final String STATE = """
            ss -Hltnp 'sport = 22' | grep -q "pid=$(systemctl show -P MainPID ssh)," &&
            systemctl show -P ActiveState,UnitFileState ssh.socket ssh.service | xargs""";

    private static final String BY_SOCKET = "active enabled active disabled";
    private static final String BY_SERVICE = "inactive disabled active enabled";
    private static final String NO_LOGIN = "{file: /etc/ssh/sshd_config.d/users.conf, content: AllowUsers nobody}";

    private final RealNodes nodes = RealNodes.of(BOOKWORM, TRIXIE);

    @TempDir
    private Path scratch;

    /**
     * The state of a host before the apply.
     *
     * @param required whether the service requires the socket, as on Ubuntu
     */
    record SocketHost(String name, boolean required) {}

    static Stream<SocketHost> hosts() {
        return Stream.of(BOOKWORM, TRIXIE)
                .flatMap(name -> Stream.of(new SocketHost(name, false), new SocketHost(name, true)));
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void moduleReplacesTheSocketWithTheService(SocketHost host) {
        ExampleSite site = site(host, "sshd", "");

        site.apply("--all");

        assertThat(stateAfterLogin(host)).isEqualTo(BY_SERVICE);
        reboot(host);
        assertThat(stateAfterLogin(host)).isEqualTo(BY_SERVICE);

        // Now the configuration is already correct, and the socket has a port that it does not name.
        nodes.shell(host.name(), """
                printf '[Socket]\\nListenStream=2222\\n' >/etc/systemd/system/ssh.socket.d/port.conf
                systemctl disable --now ssh && systemctl enable --now ssh.socket""");
        site.apply("--all");
        assertThat(stateAfterLogin(host)).isEqualTo(BY_SERVICE);
        assertThat(nodes.shell(host.name(), "ss -Hltn")).doesNotContain(":2222");
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void reloadPutsTheSettingInForce(SocketHost host) {
        String item = "{file: /etc/ssh/sshd_config.d/env.conf, content: SetEnv COLOUR=blue, notify: reload ssh}";

        site(host, "own", item).apply("--all");

        assertThat(nodes.script("ssh", host.name(), "printenv COLOUR")).contains("blue");
        assertThat(stateAfterLogin(host)).isEqualTo(BY_SOCKET);
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void enabledServiceKeepsRunning(SocketHost host) {
        site(host, "own", "{service: ssh, enabled: yes}").apply("--all");

        assertThat(stateAfterLogin(host)).isEqualTo("active enabled active enabled");
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void undoReturnsToTheSocket(SocketHost host) {
        assertUndone(host, site(host, "own, sshd", NO_LOGIN));

        reboot(host);
        assertThat(stateAfterLogin(host)).isEqualTo(BY_SOCKET);
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void undoStartsASocketThatFailedWithItsService(SocketHost host) {
        String item = "{line: /etc/ssh/sshd_config, text: Prot 22, validate: 'true %s', notify: restart ssh}";
        ExampleSite site = site(host, "own", item);
        // Otherwise the host would go back before the undo is needed.
        site.file("data/roles/server.yaml", "modules: [own]\ndeployment: {on_failure: keep}\n");

        assertUndone(host, site);
    }

    @ParameterizedTest
    @SampleSource("hosts")
    void goingBackStartsASocketThatFailedWithItsService(SocketHost host) {
        // Without a pause between its starts, the service has reached its limit before suil goes back.
        String item = "{line: /etc/ssh/sshd_config, text: Prot 22, validate: 'true %s', notify: restart ssh}";
        ExampleSite site = site(host, "own", item);
        nodes.shell(host.name(), """
                mkdir /run/systemd/system/ssh.service.d
                printf '[Service]\\nRestartSec=0\\n' >/run/systemd/system/ssh.service.d/quick.conf
                systemctl daemon-reload""");

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).doesNotContain("cannot log in");
        assertThat(stateAfterLogin(host)).as(result.all()).isEqualTo(BY_SOCKET);
    }

    @Test
    void undoEndsAListenerThatSystemdHasLost() {
        SocketHost host = new SocketHost(TRIXIE, false);
        ExampleSite site = site(host, "own", """
                {service: ssh.socket, running: no},
                {command: systemctl stop ssh, name: lose, triggers: 1}""");
        nodes.shell(TRIXIE, """
                mkdir /run/systemd/system/ssh.service.d
                printf '[Service]\\nKillMode=none\\n' >/run/systemd/system/ssh.service.d/lose.conf
                systemctl daemon-reload""");

        assertUndone(host, site);
    }

    private void assertUndone(SocketHost host, ExampleSite site) {
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.all()).contains("logging in works again").doesNotContain("handler own/", "handler sshd/");
        assertThat(stateAfterLogin(host)).as(result.all()).isEqualTo(BY_SOCKET);
    }

    /** Boots the host with the socket. The module {@code own} has the resources {@code items}. */
    private ExampleSite site(SocketHost host, String modules, String items) {
        nodes.reset(host.name());
        nodes.shell(host.name(), "mkdir /etc/systemd/system/ssh.socket.d");
        if (host.required()) {
            nodes.shell(host.name(), "echo RequiredBy=ssh.service >>/lib/systemd/system/ssh.socket");
        }
        nodes.shell(host.name(), "systemctl disable ssh && systemctl enable ssh.socket");
        reboot(host);
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host.name()))
                .file("modules.yaml", "modules: {sshd: {builtin: true}}\n")
                .file("modules/own/module.yaml", "{resources: [" + items + "]}\n")
                .file("data/roles/server.yaml", "modules: [" + modules + "]\n")
                .node(nodes.host(host.name()), "server", "deploy", "  confirm: 20");
    }

    private void reboot(SocketHost host) {
        nodes.script("kill", host.name());
        nodes.script("start", host.name());
    }

    private String stateAfterLogin(SocketHost host) {
        nodes.script("ssh", host.name(), "true");
        return nodes.shell(host.name(), STATE);
    }
}
