package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ann and Bob each have a clone of the same workspace. For both, a run behaves the same and shows the same history. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01", programs = "git")
final class RealNodesHistoryTest {

    private static final String HOST = "web-01.example.com";
    private static final String STATE = "cd /var/lib/suil && ls -l --time-style=full-iso && cat *";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    private Repository site;
    private String commit;

    @BeforeEach
    void annApplies() throws Exception {
        nodes.shell(HOST, "rm -rf /var/lib/suil /etc/greeting");
        site = Repository.in(scratch.resolve("site"))
                .file(".gitignore", "facts/\n.runs/\n")
                .file("data/common.yaml", """
                        deployment:
                          ssh_user: deploy
                          ssh_key: %s
                          ssh_known_hosts_file: %s
                        """.formatted(
                        nodes.host(HOST).identityFile(), nodes.host(HOST).knownHosts()))
                .file("data/roles/web.yaml", "modules: [greeting]\n")
                .file(
                        "data/nodes/" + HOST + ".yaml",
                        "role: web\ndeployment: {ssh_host: " + nodes.host(HOST).address() + "}\n")
                .file("modules/greeting/module.yaml", """
                        resources:
                          - file: /etc/greeting
                            content: Hello
                            notify: [announce, restart cron]
                        handlers:
                          announce: {command: ["true"]}
                        """);
        commit = site.commit();
        assertThat(run("ann", "apply", "--role", "web", "--confirm")).contains("1 changed");
    }

    @Test
    void secondUserHasNothingToDoAndWritesNothing() throws Exception {
        String before = nodes.shell(HOST, STATE);

        assertThat(run("bob", "apply", "--role", "web", "--confirm")).contains("1 unchanged: nothing to do");

        assertThat(nodes.shell(HOST, STATE)).isEqualTo(before);
    }

    @Test
    void moduleEditChangesNothingForEitherUser() throws Exception {
        String file = "modules/greeting/module.yaml";
        site.file(
                file,
                "# A comment.\n" + Files.readString(scratch.resolve("site").resolve(file)));
        site.commit();
        String cron = nodes.shell(HOST, "systemctl show -p ActiveEnterTimestampMonotonic cron");

        for (String person : new String[] {"ann", "bob"}) {
            assertThat(run(person, "apply", "--role", "web", "--confirm")).contains("1 unchanged: nothing to do");
        }

        assertThat(nodes.shell(HOST, "systemctl show -p ActiveEnterTimestampMonotonic cron"))
                .isEqualTo(cron);
    }

    @Test
    void bothUsersSeeTheSameHistory() throws Exception {
        String history = run("ann", "history");

        assertThat(history)
                .contains(HOST, "changed 1 resource", "ann@", commit.substring(0, 7), "greeting: file /etc/greeting");
        assertThat(run("bob", "history")).isEqualTo(history);
        assertThat(run("bob", "history", "--since", "2100-01-01")).doesNotContain(HOST);
    }

    @Test
    void hostJournalNamesTheCommit() {
        assertThat(nodes.shell(HOST, "journalctl --sync; journalctl -q -o cat --no-pager -t suil"))
                .endsWith("web changed 1 resource, by ann, commit " + commit.substring(0, 7));
    }

    @Test
    void aHandlerThatCannotSucceedIsDropped() throws Exception {
        nodes.shell(HOST, "printf 'greeting/restart cron\\ngreeting/announce\\n' >/var/lib/suil/owed");
        site.file("modules/greeting/module.yaml", """
                resources:
                  - {file: /etc/greeting, content: Hello, notify: announce}
                handlers:
                  announce: {command: ["false"]}
                """);
        site.commit();
        assertThat(run("ann", "apply", "--role", "web", "--confirm")).contains("1 failed");
        assertThat(run("bob", "handlers")).contains("greeting/announce").doesNotContain("restart cron");

        assertThat(run("bob", "handlers", "--role", "web", "--drop", "announce"))
                .contains("dropped");

        assertThat(run("ann", "handlers")).contains("no pending handlers");
        assertThat(run("ann", "apply", "--role", "web", "--confirm")).contains("1 unchanged");
    }

    @Test
    void theLogStaysBelowOneMebibyte() throws Exception {
        nodes.shell(
                HOST,
                "cd /var/lib/suil && line=$(cat log) && yes \"$line\" | head -c 1048576 >log && rm /etc/greeting");

        assertThat(run("bob", "apply", "--role", "web", "--confirm")).contains("1 changed");

        assertThat(Integer.parseInt(nodes.shell(HOST, "stat -c %s /var/lib/suil/log")))
                .isBetween(1 << 19, 1 << 20);
        assertThat(run("ann", "history", "--since", "1h").lines().findFirst().orElseThrow())
                .contains("bob@");
    }

    /** Runs suil as {@code person} in a fresh clone and returns its output. */
    private String run(String person, String... arguments) throws Exception {
        Path home = Files.createTempDirectory(scratch, person);
        site.git("clone", "-q", site.url(), home.resolve("site").toString());
        Process process = SuilCommand.in(home.resolve("site"), home)
                .with("SUDO_USER", person)
                .process(arguments)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
