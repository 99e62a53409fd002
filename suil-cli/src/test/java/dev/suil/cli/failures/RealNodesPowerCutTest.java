package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.HeldSuil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power of a host whose disk loses what was not synced. Each cut is tried in two ways: as it is, and after the
 * file system has written its journal, so that names are on the disk but their content is not.
 */
@Tag(Subject.FAILURES)
@Needs(hosts = "power-01 disk=512M")
final class RealNodesPowerCutTest {

    private static final String HOST = "power-01.example.com";
    private static final int OPERATIONS = 6;

    private static final String STATE = """
            cat /etc/shop.new /etc/shop.old /srv/shop/once /srv/gone/a 2>/dev/null
            getent passwd ann | cut -d : -f 6; ls -d /home/ann 2>/dev/null; true""";
    private static final String BEFORE = "old\na";
    private static final String AFTER = "x\nnew\nonce\n/home/ann\n/home/ann";

    /** Each item is one operation. */
    private static final String MODULE = """
            resources:
              - {file: /etc/shop.new, content: "x\\n"}
              - {directory: /srv/gone, absent: yes, recurse: yes}
              - {line: /etc/shop.old, match: "old|new", text: new}
              - {user: ann}
              - {directory: /srv/shop}
              - {file: /srv/shop/once, content: "once\\n", force: no}
            """;

    /** Each item is one shortcut. */
    private static final String GROUPS = """
            resources:
              - {each: [a, b, c, d], line: /etc/shop.old, text: "{{ item }}"}
              - each: [ann, bob]
                resources:
                  - user: "{{ item }}"
                  - authorized_key: "{{ item }}"
                    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B
              - each: [shop, more]
                resources:
                  - directory: /srv/{{ item }}
                  - {file: "/srv/{{ item }}/once", content: once, owner: ann}
            """;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void usedHost() {
        nodes.reset(HOST);
        nodes.shell(HOST, "echo old >/etc/shop.old; mkdir /srv/gone; echo a >/srv/gone/a; sync -f /");
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/own.yaml", "modules: [own]\n")
                .file("modules/own/module.yaml", MODULE)
                .node(nodes.host(HOST), "own", "deploy");
    }

    static Stream<Arguments> steps() {
        return Stream.concat(
                IntStream.range(0, OPERATIONS)
                        .boxed()
                        .flatMap(n -> Stream.of(both("operation_started", n), both("operation_ended", n)))
                        .flatMap(cuts -> cuts),
                Stream.of("facts_again", "check").flatMap(step -> both(step, 0)));
    }

    private static Stream<Arguments> both(String event, int passing) {
        return Stream.of(Arguments.of(event, passing, false), Arguments.of(event, passing, true));
    }

    @ParameterizedTest
    @Tag(Tier.CI)
    @SampleSource("steps")
    void unconfirmedApplyIsUndoneWhole(String event, int passing, boolean journal) throws Exception {
        cutAt(event, passing, journal);

        assertThat(nodes.script("ssh", HOST, STATE).strip()).isEqualTo(BEFORE);
        site.apply("--all");
        assertThat(nodes.shell(HOST, STATE)).isEqualTo(AFTER);
        assertThat(nodes.shell(HOST, "find /var/lib/suil /etc/systemd/system -name '*undo*'"))
                .isEmpty();
    }

    static Stream<Arguments> stepsOfGroups() {
        return Stream.of(
                        both("operation_ended", 0),
                        both("operation_ended", 4),
                        both("operation_started", 8),
                        both("check", 0))
                .flatMap(cuts -> cuts);
    }

    @ParameterizedTest
    @Tag(Tier.CI)
    @SampleSource(value = "stepsOfGroups", few = 1)
    void unconfirmedShortcutsAreUndoneWhole(String event, int passing, boolean journal) throws Exception {
        site.file("modules/own/module.yaml", GROUPS);

        cutAt(event, passing, journal);

        // The host works ahead of suil's reports. So the first cut can hit the accounts, as in the next test.
        boolean early = event.equals("operation_ended") && passing == 0;
        assertThat(nodes.shell(HOST, STATE)).isIn(BEFORE, early ? BEFORE + "\n/home/ann" : BEFORE);
        assertThat(nodes.shell(HOST, "grep -rs ssh- /home/ann /home/bob; true")).isEmpty();
        site.apply("--all");
        assertThat(nodes.shell(HOST, "stat -c %U /srv/more/once /home/bob/.ssh/authorized_keys"))
                .isEqualTo("ann\nbob");
    }

    static Stream<Arguments> stepsOfAccounts() {
        return Stream.of("before useradd", "after useradd")
                .flatMap(moment -> Stream.of(Arguments.of(moment, false), Arguments.of(moment, true)));
    }

    @ParameterizedTest
    @Tag(Tier.SUBJECT)
    @SampleSource(value = "stepsOfAccounts", few = 1)
    void halfDoneGroupOfAccountsLeavesNoAccess(String moment, boolean journal) throws Exception {
        String add = moment.startsWith("after") ? "/usr/sbin/useradd \"$@\";" : "";
        nodes.shell(HOST, """
            cat >/usr/local/sbin/useradd <<'END'
            #!/bin/sh
            case $* in *bob) [ ! -e /run/hold ] || { %s touch /run/held; sleep 600; } ;; esac
            exec /usr/sbin/useradd "$@"
            END
            chmod 755 /usr/local/sbin/useradd; touch /run/hold; sync -f /""".formatted(add));
        site.file("modules/own/module.yaml", GROUPS);
        Process suil = site.suil().start(scratch.resolve("out"), ExampleSite.applyArguments("--all"));
        try {
            nodes.shell(HOST, "timeout 120 sh -c 'until [ -e /run/held ]; do sleep 0.1; done'");
            cut(journal);
        } finally {
            suil.destroyForcibly().waitFor();
        }

        // The host has not seen the end of the group, so it keeps the other files of the new homes.
        assertThat(nodes.shell(
                        HOST, "cat /etc/shop.old; getent passwd ann bob; grep -rs ssh- /home/ann /home/bob; true"))
                .isEqualTo("old");
        site.apply("--all");
        assertThat(nodes.shell(HOST, "stat -c %U /home/ann/.ssh/authorized_keys /home/bob/.ssh/authorized_keys"))
                .isEqualTo("ann\nbob");
    }

    @Test
    @Tag(Tier.CI)
    void accountsBeforeAFailedOneAreRecorded() {
        nodes.shell(
                HOST,
                "printf '#!/bin/sh\\ncase $* in *bob) exit 9; esac; exec /usr/sbin/useradd \"$@\"' >/usr/local/sbin/useradd; chmod +x /usr/local/sbin/useradd");
        site.file("modules/own/module.yaml", GROUPS);

        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).err()).contains("user bob (modules/own");
        cut(false);

        site.file("modules/own/module.yaml", "resources: []\n");
        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .contains("user ann", "authorized_key ann")
                .doesNotContain("bob");
    }

    @ParameterizedTest
    @Tag(Tier.CI)
    @ValueSource(booleans = {false, true})
    void changeThatLocksOutIsUndone(boolean journal) throws Exception {
        site.file("modules/own/module.yaml", "resources: [{line: /etc/ssh/sshd_config, text: AllowUsers nobody}]\n");

        cutAt("check", 0, journal);

        assertThat(nodes.script("ssh", HOST, "echo in").strip()).isEqualTo("in");
    }

    @ParameterizedTest
    @Tag(Tier.CI)
    @ValueSource(strings = {"{}", "{confirm: no}"})
    void successIsOnTheDisk(String deployment) {
        site.file("data/roles/own.yaml", "modules: [own]\ndeployment: " + deployment + "\n");
        site.apply("--all");

        cut(false);

        assertThat(nodes.shell(HOST, STATE)).isEqualTo(AFTER);
        assertThat(nodes.shell(HOST, "cat /var/lib/suil/originals/etc/shop.old; tail -n 1 /var/lib/suil/log"))
                .startsWith("old\n")
                .contains("\"result\":\"changed\"");
        SuilCommand.Result again = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(again.exit()).as(again.all()).isZero();
        assertThat(again.all()).doesNotContain("not confirmed");
    }

    private void cutAt(String event, int passing, boolean journal) throws IOException, InterruptedException {
        Process suil = HeldSuil.start(
                site.suil(),
                scratch.resolve("err"),
                '"' + event + '"',
                passing,
                ExampleSite.applyArguments("--all", "--json"));
        try (BufferedReader reader = suil.inputReader(StandardCharsets.UTF_8)) {
            assertThat(reader.lines().anyMatch(HeldSuil.HELD::equals))
                    .as(() -> "suil reaches " + event)
                    .isTrue();
            cut(journal);
        } finally {
            suil.destroyForcibly().waitFor();
        }
    }

    private void cut(boolean journal) {
        if (journal) {
            nodes.shell(HOST, "touch /other && sync /other");
        }
        nodes.script("kill", HOST);
        nodes.script("start", HOST);
    }
}
