package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Changes that lock suil out. The host undoes them, and the next host is not changed. */
@Tag(Tier.CI)
@Tag(Subject.ACCESS)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesLockOutTest {

    private static final String ONE = "web-01.example.com";
    private static final String TWO = "web-02.example.com";
    private static final String[] ALL = {"--role", "locked", "--parallel", "1", "--keep-going"};

    /** Prints files, accounts, services and rules. The test has its own network, which a service starts. */
    private static final String STATE = """
            find /etc /home /root /srv -xdev ! -name '*-' ! -name '.*history' -printf '%p %y %m %U %G %l\\n' | sort
            find /etc /home /root /srv -xdev -type f ! -name '*-' -exec sha256sum {} + | sort -k 2
            for unit in ssh cron uplink nftables; do systemctl show -p Id,ActiveState,UnitFileState $unit; done
            nft list ruleset
            ip -o link show eth0 | grep -o 'state [A-Z]*'
            ls -A /var/lib/suil 2>/dev/null | grep -e 'undo[.]' -e kept || true
            """;

    private static final String PREPARE = """
            apt-get -y -q install nftables >/dev/null
            echo up >/etc/uplink
            cat >/etc/systemd/system/uplink.service <<'EOF'
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/bin/sh -c 'ip link set eth0 $(cat /etc/uplink)'
            [Install]
            WantedBy=multi-user.target
            EOF
            systemctl enable -q --now uplink
            """;

    private final RealNodes nodes = RealNodes.of(ONE, TWO);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void cleanHost() {
        nodes.reset(ONE);
        nodes.shell(ONE, PREPARE);
        site = ExampleSite.in(scratch, nodes.host(ONE))
                // Otherwise the host would go back before a failed restart locks suil out.
                .file("data/roles/locked.yaml", "modules: [locked]\ndeployment: {on_failure: keep}\n");
        for (String name : new String[] {ONE, TWO}) {
            site.node(nodes.host(name), "locked", "deploy");
        }
        module("resources: []\n");
        // The first login after a boot can take longer than the short limits that notice a lock-out.
        SuilCommand.Result facts = site.suil()
                .run(
                        "facts",
                        "--role=locked",
                        "--set=deployment.ssh_connect_timeout=60",
                        "--set=deployment.ssh_keepalive=30");
        assertThat(facts.exit()).as(facts.all()).isZero();
    }

    private void module(String text) {
        site.file("modules/locked/module.yaml", text);
    }

    /**
     * A change that locks suil out.
     *
     * @param cutsOff whether it also ends the open connections
     */
    record LockOut(String name, boolean cutsOff, String module) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<LockOut> lockOuts() {
        return Stream.of(
                new LockOut("a wrong key", false, """
                        resources:
                          - authorized_key: deploy
                            exact: true
                            key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFjqj9JhcuhSu6kUHhwkwfAEfye0lNdHbFX+Sw+7T8QT typo
                        """),
                new LockOut("an sshd that does not start", false, """
                        resources:
                          - line: /etc/ssh/sshd_config
                            text: PermitRootLogn no
                            validate: "true %s"
                            notify: restart ssh
                        """),
                new LockOut("an sshd that rejects every user", false, """
                        resources:
                          - file: /etc/ssh/sshd_config.d/users.conf
                            content: "AllowUsers nobody\\n"
                            notify: restart ssh
                        """),
                new LockOut("sudo that asks for a password", false, """
                        resources:
                          - file: /etc/sudoers.d/deploy
                            content: "deploy ALL=(ALL) ALL\\n"
                            mode: "0440"
                        """),
                new LockOut("sudoers with an error", false, """
                        resources:
                          - file: /etc/sudoers.d/deploy
                            content: "deploy ALL=(ALL NOPASSWD\\n"
                            validate: "true %s"
                        """),
                new LockOut("a stopped sshd", false, """
                        resources:
                          - {service: ssh, running: no, enabled: no}
                        """),
                new LockOut("a home that others can write", false, """
                        resources:
                          - {directory: /home/deploy, mode: "0777", recurse: yes}
                        """),
                new LockOut("a user without a shell", false, """
                        resources:
                          - {user: deploy, shell: /usr/sbin/nologin}
                        """),
                new LockOut("a firewall that drops port 22", true, """
                        resources:
                          - file: /etc/nftables.conf
                            content: |
                              flush ruleset
                              table inet filter {
                                chain input {
                                  type filter hook input priority 0;
                                  tcp dport 22 drop
                                }
                              }
                            notify: restart nftables
                        """),
                new LockOut("a firewall that opens no port", false, """
                        resources:
                          - {firewall: default, policy: drop}
                        """),
                new LockOut("a network that does not come back", true, """
                        resources:
                          - {file: /etc/uplink, content: "down\\n", notify: restart uplink}
                        """));
    }

    @ParameterizedTest
    @SampleSource(value = "lockOuts", few = 2)
    void changeWithoutConfirmationLocksTheUserOut(LockOut change) {
        module(change.module());

        SuilCommand.Result result = apply("no", "--node", ONE);

        assertThat(canLogIn()).as(result.all()).isFalse();
        assertThat(nodes.shell(ONE, "{ ls /etc/systemd/system; ps -eo args; } | grep 'undo[.]s' || true"))
                .as("what would undo the apply")
                .isEmpty();
    }

    @ParameterizedTest
    @SampleSource(value = "lockOuts", few = 2)
    void hostIsRestoredAndTheNextHostIsNotTouched(LockOut change) {
        String before = nodes.shell(ONE, STATE);
        Traffic two = nodes.traffic(TWO);
        module(change.module());

        SuilCommand.Result result = apply("5", ALL);

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        if (change.cutsOff()) {
            assertThat(result.all()).containsPattern("the host (undid|undoes) this apply by itself");
            awaitUndone();
        } else {
            assertThat(result.all())
                    .contains("the next run cannot log in", "the host undid them", "logging in works again");
        }
        assertThat(canLogIn()).as(result.all()).isTrue();
        RealNodes.await(
                "the process that waits for the confirmation to end",
                () -> nodes.shell(ONE, "ps -eo args | grep 'undo[.]sh' || true").isEmpty());
        assertThat(nodes.shell(ONE, STATE)).as(result.all()).isEqualTo(before);
        assertThat(nodes.traffic(TWO).since(two)).isEqualTo(new Traffic(0, 0));
    }

    /** The commands simulate other programs, such as package scripts and a service that writes files. */
    @Test
    void undoKeepsConcurrentChangesByOthers() {
        nodes.shell(ONE, "mkdir -p /srv/volume /srv/app; echo 1 >/srv/volume/rows; echo 1 >/srv/app/log");
        module("""
                resources:
                  - {user: app, home: /srv/data}
                  - {mount: /srv/data, device: /srv/volume, type: none, options: [bind], mounted: yes}
                  - {directory: /srv/app, owner: app, recurse: yes}
                  - command: useradd -r postinst; echo 2 >>/srv/app/log; echo 2 >>/srv/data/rows
                    name: others
                    triggers: 1
                  - {file: /etc/sudoers.d/deploy, content: "deploy ALL=(ALL) ALL\\n", mode: "0440"}
                """);

        SuilCommand.Result result = apply("5", "--node", ONE);

        assertThat(result.all()).contains("the host undid them", "logging in works again");
        assertThat(nodes.shell(ONE, "cat /srv/volume/rows /srv/app/log; stat -c %U /srv/app/log; id -un postinst"))
                .as(result.all())
                .isEqualTo("1\n2\n1\n2\nroot\npostinst");
        assertThat(nodes.shell(ONE, "id app 2>&1 || true")).contains("no such user");
        assertThat(site.suil().run("apply", "--dry-run", "--node", ONE).all()).contains("command others");
    }

    @Test
    void hostUndoesTheChangesOfAKilledApply() throws Exception {
        String before = nodes.shell(ONE, STATE);
        killedInTheMiddle("5");

        awaitUndone();

        assertThat(exists("/run/second")).as("the running operation finished").isTrue();
        assertThat(nodes.shell(ONE, STATE)).isEqualTo(before);
        SuilCommand.Result next = site.suil().run("apply", "--dry-run", "--node", ONE);
        assertThat(next.all()).contains("the host undid its last apply, which was not confirmed", "command second");
    }

    @Test
    void hostUndoesTheChangesEvenAfterAReboot() throws Exception {
        String before = nodes.shell(ONE, STATE);
        killedInTheMiddle("600");

        nodes.script("kill", ONE);
        nodes.script("start", ONE);

        assertThat(nodes.shell(ONE, STATE)).isEqualTo(before);
    }

    @Test
    void nextApplyKeepsTheChangesOfAKilledApply() throws Exception {
        killedInTheMiddle("600");

        SuilCommand.Result next = site.suil().run(ExampleSite.applyArguments("--node", ONE));

        assertThat(next.exit()).as(next.all()).isZero();
        assertThat(nodes.shell(ONE, "cat /etc/first; ls -A /var/lib/suil | grep undo[.] || true"))
                .isEqualTo("1");
    }

    /** Kills suil while the second of two operations runs. */
    private void killedInTheMiddle(String confirm) throws IOException, InterruptedException {
        module("""
                resources:
                  - {file: /etc/first, content: "1\n"}
                  - command: until [ -e /run/go ]; do sleep 0.1; done; touch /run/second
                    name: second
                    creates: /run/second
                """);
        Process suil = HeldSuil.start(
                site.suil(),
                scratch.resolve("err"),
                "\"event\":\"operation_started\"",
                1,
                ExampleSite.applyArguments("--node", ONE, "--json", "--set", "deployment.confirm=" + confirm));
        try (BufferedReader out = suil.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); !HeldSuil.HELD.equals(line); line = out.readLine()) {
                assertThat(line).as("suil makes the first change").isNotNull();
            }
            suil.destroyForcibly().waitFor();
        }
        assertThat(exists("/etc/first")).isTrue();
        nodes.shell(ONE, "touch /run/go");
        RealNodes.await("the operation to end", () -> exists("/run/second"));
    }

    private SuilCommand.Result apply(String confirm, String... nodes) {
        return site.suil()
                .run(Stream.concat(
                                Stream.of(ExampleSite.applyArguments(nodes)),
                                Stream.of("--set", "deployment.confirm=" + confirm))
                        .toArray(String[]::new));
    }

    private boolean canLogIn() {
        return site.suil().run("exec", "--node", ONE, "true").exit() == 0;
    }

    private void awaitUndone() {
        RealNodes.await(
                "the host to undo it",
                () -> exists("/var/lib/suil/undone")
                        && !nodes.shell(ONE, "ls /var/lib/suil").contains("undo."));
    }

    private boolean exists(String path) {
        return nodes.shell(ONE, "test -e " + path + " && echo yes || true").equals("yes");
    }
}
