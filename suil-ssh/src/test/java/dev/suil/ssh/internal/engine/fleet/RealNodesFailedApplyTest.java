package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.engine.fleet.BreakableHost.Break;
import dev.suil.testing.Hosts;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The law of {@link FailedApplyLawTest} for packages, accounts and services, at each operation on a real host. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesFailedApplyTest {
    private static final String NOTHING = "resources: []";
    private static final String UNIT =
            "[Service]\\nExecStart=/bin/sleep 9999\\n[Install]\\nWantedBy=multi-user.target\\n";
    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f";
    private static final String MODULE = """
         resources:
           - package: socat
           - group: lawyers
           - user: law
           - {authorized_key: found, key: %s}
           - {file: /etc/systemd/system/law.service, content: "%s", notify: restart law}
           - {service: law, running: yes, enabled: yes}
         """.formatted(KEY, UNIT);

    private static final String CLEAN = """
         exec >/dev/null 2>&1
         systemctl disable --now law; dpkg -P socat; userdel -r law; groupdel lawyers; useradd -m found
         rm -rf /var/lib/suil /etc/systemd/system/law.service /home/found/.ssh
         systemctl daemon-reload; systemctl reset-failed; :""";

    /**
     * @param works succeeds if the thing is in force
     * @param byHand makes it
     */
    private record Thing(String works, String byHand) {}

    private static final List<Thing> THINGS = List.of(
            new Thing("socat -V", "apt-get install -y socat"),
            new Thing("getent group lawyers", "groupadd lawyers"),
            new Thing("getent shadow law | grep '::$'", "useradd -m law"),
            new Thing(
                    "grep ssh-ed25519 /home/found/.ssh/authorized_keys",
                    "su found -c 'umask 077; mkdir -p ~/.ssh; echo " + KEY + " >~/.ssh/authorized_keys'"),
            new Thing(
                    "systemctl is-active law || test -e /etc/systemd/system/law.service",
                    "printf '" + UNIT
                            + "' >/etc/systemd/system/law.service; systemctl daemon-reload; systemctl enable --now law"));

    private enum Then {
        RETRY,
        DROP,
        FINISH_BY_HAND
    }

    private static BreakableHost cleanHost(Path folder) throws IOException {
        BreakableHost host = new BreakableHost(folder);
        host.login = Files.writeString(
                        folder.resolve("login"),
                        "#!/bin/sh\nexec ssh -F " + Hosts.current().file("ssh_config")
                                + " root@web-01.example.com \"$2\"\n")
                .toString();
        BreakableHost.shell(folder, "chmod +x login");
        host.onHost(CLEAN);
        return host;
    }

    @Test
    void undoKeepsANewUserWhoOwnsData(@TempDir Path folder) throws IOException {
        BreakableHost host = cleanHost(folder);

        host.apply(
                host.module("", "user: law", "command: touch /home/law/data, as: law, triggers: '1'"),
                Break.UNDO,
                1,
                ":");

        assertThat(host.onHost("stat -c %U:%G /home/law/data; cat /var/lib/suil/undone"))
                .contains("law:law", "the user law stays");
        host.apply(NOTHING);
        assertThat(inForce(host)).isEmpty();
    }

    @TestFactory
    List<DynamicTest> histories(@TempDir Path folder) throws IOException {
        BreakableHost host = cleanHost(folder);
        host.apply(MODULE);
        List<String> operations = host.events.stream()
                .flatMap(event ->
                        event instanceof RunEvent.OperationEnded ended ? Stream.of(ended.summary()) : Stream.empty())
                .toList();
        List<DynamicTest> tests = new ArrayList<>();
        for (int operation : IntStream.range(0, operations.size()).toArray()) {
            for (Break how : List.of(Break.FAIL, Break.KILL, Break.UNDO)) {
                for (Then then : Then.values()) {
                    String name = how + " at '" + operations.get(operation) + "', " + then;
                    tests.add(DynamicTest.dynamicTest(name, () -> history(name, host, how, operation, then)));
                }
            }
        }
        return Sample.of("histories", tests, 2);
    }

    /** After the declarations are dropped, exactly the things that were made by hand are in force. */
    private static void history(String name, BreakableHost host, Break how, int operation, Then then)
            throws IOException {
        host.onHost(CLEAN);
        host.apply(MODULE, how, operation, ":");
        String story = name + ": " + host.message();
        assertThat(host.message()).as(name).isNotEmpty();
        List<Thing> byHand = new ArrayList<>();
        if (then == Then.RETRY) {
            host.apply(MODULE);
            assertThat(inForce(host)).as(story).isEqualTo(THINGS);
        } else if (then == Then.FINISH_BY_HAND) {
            byHand.addAll(THINGS);
            byHand.removeAll(inForce(host));
            host.onHost(byHand.stream().map(Thing::byHand).collect(Collectors.joining("\n", "set -e\n", "")));
        }

        host.apply(NOTHING);

        assertThat(inForce(host)).as(story).isEqualTo(byHand);
    }

    private static List<Thing> inForce(BreakableHost host) throws IOException {
        List<String> answers = host.onHost(THINGS.stream()
                        .map(thing -> "{ " + thing.works() + "; } >/dev/null 2>&1; echo $?\n")
                        .collect(Collectors.joining()))
                .lines()
                .toList();
        return THINGS.stream()
                .filter(thing -> answers.get(THINGS.indexOf(thing)).equals("0"))
                .toList();
    }
}
