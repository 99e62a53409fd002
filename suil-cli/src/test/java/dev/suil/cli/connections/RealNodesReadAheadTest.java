package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply that reads ahead, as the hosts' own sshd and sudo see it. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = {"web-01", "web-02", "web-03"})
final class RealNodesReadAheadTest {

    private static final String FIRST = "web-01.example.com";
    private static final String SECOND = "web-02.example.com";
    private static final String LAST = "web-03.example.com";
    private static final List<String> ALL = List.of(FIRST, SECOND, LAST);

    /** Makes the first node wait in the middle of its changes. */
    private static final String GATE = """
            - command: 'touch /run/waiting; read -r line </run/gate; touch /run/passed'
              creates: /run/passed
              when: node.name == '%s'
            """.formatted(FIRST);

    private static final String NOTE = "- {file: /etc/note, content: hello}\n";

    private final RealNodes nodes = RealNodes.of(FIRST, SECOND, LAST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void freshHosts() {
        nodes.reset(FIRST, SECOND, LAST);
        nodes.shell(FIRST, "mkfifo /run/gate");
        site = ExampleSite.in(scratch, nodes.host(FIRST))
                .file("data/common.yaml", "deployment: {}\n")
                .file("data/roles/own.yaml", "modules: [own]\n");
    }

    @Test
    void healthCheckSeesWhatAnEarlierNodeBroke() throws Exception {
        nodes.shell(FIRST, "systemd-run --unit shop --socket-property ListenStream=8000 sleep infinity");
        String check = """
                - assert: the shop answers
                  command: [bash, -c, 'echo >>/run/asked; : </dev/tcp/%s/8000']
                  when: node.name == '%s'
                """.formatted(nodes.host(FIRST).address(), LAST);
        logIn("deploy");
        declare(check);
        site.apply("--all");
        nodes.shell(LAST, "rm /run/asked");
        nodes.logCommands(LAST);
        Traffic before = nodes.traffic(LAST);
        declare(check + GATE + """
                - command: systemctl stop shop.socket shop.service
                  only_if: systemctl -q is-active shop.socket
                """);

        Process suil = start();
        RealNodes.await("the early check", () -> exists(LAST, "/run/asked") && sessions(LAST) == 0);
        nodes.shell(FIRST, "echo >/run/gate");

        assertThat(output(suil)).contains("the shop answers", "Connection refused");
        assertThat(nodes.traffic(LAST).since(before).logins()).isOne();
    }

    @Test
    void hostThatWasDownEarlyIsApplied() throws Exception {
        logIn("deploy");
        declare(GATE + NOTE);
        site.suil().run("facts", "--all");
        nodes.script("cut", LAST, "reset");

        Process suil = start();
        RealNodes.await("the first node", () -> exists(FIRST, "/run/waiting") && connections(SECOND) == 1);
        nodes.script("heal", LAST);
        nodes.shell(FIRST, "echo >/run/gate");

        assertThat(output(suil)).contains("3 changed");
        assertThat(nodes.shell(LAST, "cat /etc/note")).isEqualTo("hello");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void ctrlCEndsAllConnectionsAndLeavesLaterHostsAlone(String connector) throws Exception {
        logIn("deploy", "connector: " + connector);
        declare(GATE + NOTE);
        site.suil().run("facts", "--all");

        Process suil = start();
        RealNodes.await("the logins", () -> exists(FIRST, "/run/waiting") && connections(LAST) == 1);
        new ProcessBuilder("kill", "-INT", String.valueOf(suil.pid())).start().waitFor();
        RealNodes.await("the early connections to end", () -> connections(SECOND) + connections(LAST) == 0);
        nodes.shell(FIRST, "echo >/run/gate");

        assertThat(output(suil)).contains("2 not reached");
        assertThat(suil.waitFor()).isEqualTo(130);
        RealNodes.await("the last connection to end", () -> connections(FIRST) == 0);
        assertThat(nodes.shell(LAST, "find /etc /run /tmp /var/lib /var/cache -maxdepth 1 -name note -o -name 'suil*'"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void wrongLoginPasswordIsTriedOnce(String connector) {
        logIn("deploy");
        site.suil().run("facts", "--all");
        // The first host takes the key, and so says nothing about the password.
        List.of(SECOND, LAST).forEach(this::passwordsOnly);
        logIn("deploy", "connector: " + connector, "ssh_password: wrong");
        declare(NOTE);

        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).all()).contains(SECOND + " failed");
        assertThat(logged("Failed password")).containsExactly(0, 1, 0);
    }

    @Test
    void wrongSudoPasswordIsTriedOnce() {
        logIn("admin", "sudo_password: wrong");
        declare(NOTE);

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.all()).contains("1 failed, 2 not reached");
        assertThat(logged("sudo:auth): authentication failure")).containsExactly(1, 0, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void acceptedPasswordsAreUsedEarly(String connector) throws Exception {
        ALL.forEach(this::passwordsOnly);
        String password = nodes.host(FIRST).password();
        logIn("admin", "connector: " + connector, "ssh_password: " + password, "sudo_password: " + password);
        declare(GATE + "- {assert: it was read, command: touch /run/asked}\n");
        site.suil().run("facts", "--all");
        nodes.shell(LAST, "rm -f /run/asked");

        Process suil = start();
        RealNodes.await("the early reading", () -> exists(LAST, "/run/asked"));
        nodes.shell(FIRST, "echo >/run/gate");

        assertThat(output(suil)).contains("1 changed");
        assertThat(suil.waitFor()).isZero();
    }

    @Test
    void loginThatAsksTheUserWaitsForItsTurn() throws Exception {
        ALL.forEach(this::passwordsOnly);
        Path asked = scratch.resolve("asked");
        Path askpass = Files.writeString(
                scratch.resolve("askpass"),
                "#!/bin/sh\necho \"$1\" >>" + asked + "\necho '"
                        + nodes.host(FIRST).password() + "'\n");
        Files.setPosixFilePermissions(askpass, PosixFilePermissions.fromString("rwx------"));
        logIn("deploy", "connector: openssh");
        declare("- {command: exit 1, creates: /never}\n");
        SuilCommand suil = site.suil().with("SSH_ASKPASS", askpass.toString()).with("SSH_ASKPASS_REQUIRE", "force");
        assertThat(output(start(suil, "facts", "--all"))).doesNotContain("failed");
        Files.delete(asked);

        assertThat(output(start(suil, ExampleSite.applyArguments("--all")))).contains("2 not reached");
        assertThat(Files.readAllLines(asked))
                .isNotEmpty()
                .allMatch(question -> question.contains(nodes.host(FIRST).address()));
    }

    private void logIn(String user, String... settings) {
        ALL.forEach(host -> site.node(nodes.host(host), "own", user, "  " + String.join("\n  ", settings)));
        declare("");
    }

    private void declare(String resources) {
        site.file("modules/own/module.yaml", "resources:" + (resources.isEmpty() ? " []" : "\n" + resources));
    }

    private void passwordsOnly(String host) {
        nodes.shell(host, """
                printf 'PubkeyAuthentication no\\nPasswordAuthentication yes\\n' >/etc/ssh/sshd_config.d/0.conf
                systemctl restart ssh
                """);
    }

    private Process start() throws IOException {
        return start(site.suil(), ExampleSite.applyArguments("--all"));
    }

    private Process start(SuilCommand suil, String... arguments) throws IOException {
        return HeldSuil.start(suil, scratch.resolve("err"), "never printed", 0, arguments);
    }

    private String output(Process suil) throws IOException {
        String out = new String(suil.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return out + Files.readString(scratch.resolve("err"));
    }

    private boolean exists(String host, String path) {
        return nodes.shell(host, "test -e " + path + " && echo yes || :").equals("yes");
    }

    private int connections(String host) {
        return Integer.parseInt(nodes.shell(host, "ss -Htn state established '( sport = 22 )' | wc -l"));
    }

    private int sessions(String host) {
        return Integer.parseInt(nodes.shell(host, "pgrep -cx sudo || :"));
    }

    /** How often each host has logged {@code text}. */
    private List<Integer> logged(String text) {
        return ALL.stream()
                .map(host -> nodes.shell(host, "journalctl --sync; journalctl -qb | grep -cF '" + text + "' || :"))
                .map(Integer::valueOf)
                .toList();
    }
}
