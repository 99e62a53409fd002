package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure on a host names its reason, the user's line and what to do. After that advice, the apply succeeds. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesAdviceTest {
    private static final String HOST = "web-01.example.com";
    private static final String MODULE = "modules/own/module.yaml";
    private final RealNodes nodes = RealNodes.of(HOST);
    private final ExampleSite site;

    RealNodesAdviceTest(@TempDir Path scratch) {
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "deployment: {}\n")
                .file("data/roles/own.yaml", "modules: [own]\n")
                .node(nodes.host(HOST), "own", "deploy");
    }

    /** Each has a module, its wrong part, the correction, and parts of the failure. */
    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake(
                        "[{file: /etc/sudoers.d/ann, content: \"ann ALL=(ALL) NOPASSWD ALL\\n\", validate: visudo -cf %s}]",
                        "NOPASSWD",
                        "NOPASSWD:",
                        "'write /etc/sudoers.d/ann' failed its validation: /etc/sudoers.d/ann:1:",
                        "left as it was"),
                mistake(
                        "[{file: /home/deploy/a, content: one, validate: grep -q two %s}]",
                        "one", "two", "failed its validation, and printed no reason"),
                mistake(
                        "[{file: /home/deploy/b, content: 'if', validate: sh -n %s}]",
                        "'if'", "'true'", "failed its validation: b: 1: Syntax error"),
                mistake(
                        "[{line: /etc/ssh/sshd_config, text: MaxAuthTrys 3}]",
                        "Trys",
                        "Tries",
                        "failed its validation: /etc/ssh/sshd_config: line",
                        "Bad configuration option: MaxAuthTrys"),
                mistake(
                        "[{line: /etc/ssh/sshd.conf, text: MaxSessions 9}]",
                        "sshd.conf",
                        "sshd_config",
                        "correct the path"),
                mistake("[{directory: /srv/a, owner: deplyo}]", "deplyo", "deploy", "declare the user first"),
                mistake("[{directory: /srv/b, group: wheel}]", "wheel", "adm", "declare the group first"),
                mistake("[{service: shh, running: yes}]", "shh", "ssh", "does not exist: correct the name"),
                mistake(
                        "[{package: tree}, {service: shh, running: yes}]",
                        "shh",
                        "ssh",
                        "correct the name 'shh.service'"),
                mistake(
                        "[{file: /etc/c, content: c, notify: reload shh}]",
                        "shh",
                        "ssh",
                        "correct the name in 'notify'"),
                mistake(
                        "[{file: /etc/d, content: d, notify: build}]\nhandlers: {build: {command: snyc && true}}",
                        "snyc",
                        "sync",
                        "notified by file /etc/d (" + MODULE,
                        "the host has no program 'snyc'"),
                mistake(
                        "[{command: false && touch /srv/e, creates: /srv/e}]",
                        "false",
                        "true",
                        "status 1, and printed no reason",
                        "suil exec --node"),
                mistake("[{command: touch /srv/f, creates: /opt/f}]", "/opt/f", "/srv/f", "did not create /opt/f"),
                mistake("[{command: touch /srv/g, unless: test -d /srv/g}]", "-d", "-f", "correct the condition"),
                mistake(
                        "[{package: socat}, {command: 'socat -u /dev/null TCP-LISTEN:22', creates: /srv/h}]",
                        "socat -u /dev/null TCP-LISTEN:22",
                        "touch /srv/h",
                        "another program has this port"),
                mistake(
                        "[{file: /etc/i, content: i}, {assert: it is there, command: test -f /etc/j}]",
                        "/etc/j",
                        "/etc/i",
                        "'it is there' (" + MODULE,
                        "'message' in the assert"));
    }

    private static Arguments mistake(String resources, String wrong, String right, String... message) {
        return Arguments.of("resources: " + resources, wrong, right, message);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void adviceLeadsToTheFix(String module, String wrong, String right, String[] message) {
        assertThat(apply(1, module))
                .contains(message)
                .contains(MODULE + ":1:")
                .doesNotContain(".suil.", "/fd/8", "suil: rejected");

        apply(0, module.replace(wrong, right));
    }

    @Test
    void assertThatNoApplyBrokeSaysWhyItOnlyWarns() {
        assertThat(apply(0, "resources: [{assert: it runs, command: test -e /run/shop}]"))
                .contains("only a warning", MODULE + ":1:");
    }

    @Test
    void advisedCommandPrintsTheFingerprintOfAnUnknownKey(@TempDir Path scratch) {
        String failure = site.file(MODULE, "resources: []")
                .suil()
                .run(
                        "apply",
                        "--all",
                        "--dry-run",
                        "--json",
                        "--set",
                        "deployment.ssh_known_hosts_file=" + scratch.resolve("none"))
                .all();
        Matcher said = Pattern.compile("(SHA256:[\\w+/]+).*?on the host: ([^)]+)\\)", Pattern.DOTALL)
                .matcher(failure);

        assertThat(said.find()).as(failure).isTrue();
        assertThat(nodes.shell(HOST, said.group(2))).contains(said.group(1));
    }

    private String apply(int exit, String module) {
        nodes.shell(HOST, "rm -rf /var/lib/suil"); // or the items of the other tests are leftovers
        SuilCommand.Result result = site.file(MODULE, module).suil().run("apply", "--all", "--confirm", "--json");
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
