package dev.suil.cli.documents;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the cookbook's recipes for one-off work, and the hints for Ansible's modules. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "lb-01"},
        packages = {"apache2-utils", "python3-venv"},
        programs = "git")
final class RealNodesOneOffTest {
    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO);

    @TempDir
    Path home;

    private CookbookFleet fleet;

    @BeforeEach
    void applyTheFleet() throws IOException {
        fleet = CookbookFleet.in(home, nodes);
    }

    @Test
    void dumpIsLargerThanTheHeap() throws IOException {
        nodes.shell(ONE, "mkdir -p /srv/shop && head -c 200000000 /dev/urandom >/srv/shop/data");
        // The tests' launcher turns off the compiler that makes ciphers fast.
        SuilCommand small = fleet.suil().with("_JAVA_OPTIONS", "-Xmx128m -XX:TieredStopAtLevel=4");

        assertThat(fleet.page().section("Fetch a dump and feed it back").follow(small, true))
                .contains("-Xmx128m");

        String digest = "sha256sum /srv/shop/data";
        assertThat(nodes.shell(TWO, digest)).isEqualTo(nodes.shell(ONE, digest));
        assertThat(home.resolve("logs").resolve(TWO)).content().contains("nginx");
    }

    @Test
    void roleRebootsInTurnWithoutAnEditOfTheData() throws IOException {
        List.of(LB, ONE, TWO).forEach(host -> nodes.shell(host, "touch /run/same-boot"));

        fleet.follow("Reboot a role in turn");

        assertThat(List.of(LB, ONE, TWO))
                .filteredOn(host -> nodes.shell(host, "ls /run").contains("same-boot"))
                .containsExactly(LB);
        String firstServes = nodes.shell(ONE, "stat -c %.3Y /run/nginx.pid");
        String secondBegins = nodes.shell(TWO, "stat -c %.3Y /var/lib/suil/triggers");
        assertThat(Double.parseDouble(firstServes)).isLessThan(Double.parseDouble(secondBegins));
        assertThat(sh("git status --short data")).isEmpty();
        assertThat(sh("suil apply --all --dry-run --detailed-exit-code")).doesNotContain("reboot");
    }

    @Test
    void accessOfAJobIsALeftoverAndCanBeGivenAgain() throws IOException {
        for (int round = 0; round < 2; round++) {
            job("{file: /etc/sudoers.d/visit, content: \"nobody ALL=(ALL) /bin/true\\n\", mode: '0440'}", "--confirm");

            assertThat(sh("suil apply --all --dry-run")).contains("/etc/sudoers.d/visit");
            sh("suil apply --all --prune --confirm");
            assertThat(nodes.shell(ONE, "ls /etc/sudoers.d")).doesNotContain("visit");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void signalOrLostConnectionKillsTheCommand(boolean lost) throws IOException {
        Process exec = fleet.suil()
                .process(
                        "exec",
                        "--node",
                        ONE,
                        "--as",
                        "nobody",
                        "--stdin",
                        "trap '' TERM HUP; echo $$; cat | cat; touch /tmp/went-on")
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        String pid = exec.inputReader().readLine().replace(ONE + ": ", "");

        if (lost) {
            exec.toHandle().destroyForcibly();
        } else {
            exec.getOutputStream().close(); // Ctrl-C ends the writer of a pipe too
            exec.toHandle().destroy();
        }

        assertThat(exec.onExit().join().exitValue()).isEqualTo(lost ? 137 : 130);
        RealNodes.await(
                "the command's end", () -> nodes.shell(ONE, "ls /proc").lines().noneMatch(pid::equals));
        assertThat(nodes.shell(ONE, "ls /tmp")).doesNotContain("went-on");
    }

    @Test
    void rawCommandEndsWithItsReader() throws IOException {
        Process exec = fleet.suil()
                .process("exec", "--node", ONE, "--raw", "exec yes $$")
                .start();
        String pid = exec.inputReader().readLine();

        exec.getInputStream().close();

        assertThat(pid).containsOnlyDigits();
        RealNodes.await(
                "the command's end", () -> nodes.shell(ONE, "ls /proc").lines().noneMatch(pid::equals));
    }

    @Test
    void hintsWorkAsPrinted() throws IOException {
        nodes.shell(ONE, "touch /run/before-hints");
        assertThat(job(hint("{debug: {var: value}}"), "--dry-run")).contains("10.1.2.3/24");

        job(
                String.join(
                        ", ",
                        "{package: [apache2-utils, python3-venv]}",
                        hint("{ini_file: {path: /a}}").replace("PATH", "/srv/ini"),
                        hint("{pip: {name: a}}")
                                .replace("FOLDER", "/srv/venv")
                                .replace("PACKAGE", "/usr/share/python-wheels/setuptools*.whl"),
                        "{file: /srv/address, content: '" + hint("{file: /a, content: '{{ value | ipaddr }}'}") + "'}",
                        hint("{file: /a, content: '{{ value | password_hash(\"bcrypt\") }}'}")
                                .replace("PATH", "/srv/users"),
                        hint("{reboot: {}}")),
                "--confirm");
        sh(hint("{fetch: {src: /a}}").replace("NODE", ONE).replace("PATH", "/srv/ini"));

        assertThat(fleet.suil().folder().resolve("DIR/" + ONE)).hasContent("[SECTION]\nKEY = VALUE");
        assertThat(nodes.shell(ONE, "cat /srv/address")).isEqualTo("10.1.2.3");
        assertThat(nodes.shell(ONE, "htpasswd -vb /srv/users USER 10.1.2.3/24 && cat /srv/users"))
                .contains("USER:$2y$");
        assertThat(nodes.shell(ONE, "/srv/venv/bin/pip show setuptools")).contains("/srv/venv");
        assertThat(nodes.shell(ONE, "ls /run")).doesNotContain("before-hints");
    }

    /** What suil suggests instead of an item. */
    private String hint(String item) throws IOException {
        String error = fleet.suil().line(jobLine(item, "--dry-run")).err();
        Matcher quoted = Pattern.compile("(?:write|run|hash it:) '([^']+)'").matcher(error);
        assertThat(quoted.find()).as(error).isTrue();
        return quoted.group(1).replace("VARIABLE", "value");
    }

    private String job(String items, String option) throws IOException {
        return sh(jobLine(items, option));
    }

    private String jobLine(String items, String option) throws IOException {
        Path module = Files.createDirectories(fleet.suil().folder().resolve("modules/task"));
        Files.writeString(module.resolve("module.yaml"), "templates: jinja\nresources: [" + items + "]\n");
        return "suil apply --node " + ONE + " --job task --set task.value=10.1.2.3/24 " + option;
    }

    private String sh(String line) throws IOException {
        SuilCommand.Result result = fleet.suil().shell(line);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }
}
