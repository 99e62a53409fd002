package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text that a host reports is always shown as plain text: on a terminal, in a CI log, on a page and in a file. */
@Tag(Tier.CI)
@Tag(Subject.SECURITY)
final class HostileTextTest {

    private static final String PASSWORD = "correct-horse-battery";

    /** One line. It sets the title of a terminal, adds colours, reverses the text, and contains a command for Azure. */
    private static final String LINE = "owned\u001b]0;owned\u0007\u009b31m\u202e##vso[task.complete]";

    /** Several lines, with commands for GitHub, and with the secret that the host received. */
    private static final String LINES =
            LINE + "\n::error file=x::owned\n  ::set-env name=x::\r::x::\n##[group]" + PASSWORD;

    @TempDir
    private Path scratch;

    private final Age.NewKey key = Age.newKey();
    private EmbeddedNode host;

    @BeforeEach
    void layOut() throws IOException {
        Path programs = Files.createDirectory(scratch.resolve("programs"));
        Path uname = programs.resolve("uname");
        Files.writeString(uname, "#!/bin/sh\n[ $1 != -n ] || printf '%s\\n' '" + LINE + "'\n");
        Files.setPosixFilePermissions(uname, PosixFilePermissions.fromString("rwxr-xr-x"));
        host = EmbeddedNode.builder()
                .environment("PATH", programs + ":/usr/sbin:/usr/bin:/sbin:/bin")
                .start();
        StringBuilder data = new StringBuilder("role: web\ndeployment:\n  ssh_config_file: /dev/null\n");
        host.deployment().forEach((name, value) -> data.append("  " + name + ": " + value + "\n"));
        String secret = SecretSyntax.BRACKETS.write(
                Age.encrypt(PASSWORD.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())));
        write("data/nodes/web-01.yaml", data + "site: {root: " + host.root() + ", password: " + secret + "}\n");
        write("data/common.yaml", "deployment: {}\n");
        write("data/roles/web.yaml", "modules: [site, wrong, failing]\n");
        String facts = "facts:\n  lines: {command: [cat, " + host.root() + "/lines]}\nresources:\n";
        write(
                "modules/site/module.yaml",
                facts + "  - {file: \"{{ root }}/secret\", content: \"{{ password }}\"}\n"
                        + "  - {directory: \"{{ root }}/{{ host.hostname }}\"}\n"
                        + "  - {file: \"{{ root }}/{{ facts.lines }}\", content: \"{{ facts.lines }}\"}\n"
                        + "  - {command: \"cat {{ root }}/lines; exit 3\", name: \"{{ facts.lines }}\", creates: /never}\n");
        write("modules/wrong/module.yaml", facts + "  - {file: \"{{ facts.lines }}\", content: \"\"}\n");
        write(
                "modules/failing/module.yaml",
                facts + "  - {command: id, chdir: \"/never/{{ facts.lines }}\", creates: /never}\n");
        Files.writeString(host.root().resolve("lines"), LINES);
        Path state = Files.createDirectories(host.root().resolve("var/lib/suil"));
        Files.writeString(state.resolve("owed"), "site/" + LINE + "\n");
        String json = LINES.replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\u001b", "\\u001b")
                .replace("\u0007", "");
        Files.writeString(state.resolve("state.json"), "{\"resources\": {\"site\": [\"" + json + "\"]}}");
        Files.writeString(
                state.resolve("log"),
                "{\"time\":\"2026-01-01T00:00:00.000Z\",\"by\":\"x\",\"machine\":\"x\",\"role\":\"x\",\"result\":\"x\",\"changed\":[\"x\"]}\n"
                        .replace("\"x\"", "\"" + json + "\""));
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apply --all --module site --dry-run",
                "apply --all --module site --dry-run -v",
                "apply --all --module site --dry-run --json",
                "apply --all --module site --dry-run --format markdown",
                "apply --all --module site --dry-run --out plan.json",
                "apply --all --module site --confirm",
                "apply --all --module site --confirm --json",
                "apply --all --module wrong --dry-run",
                "apply --all --module wrong --dry-run --json",
                "apply --all --module failing --dry-run",
                "apply --all --module failing --dry-run --json",
                "apply --all --module failing --dry-run --format markdown",
                "facts --all --json",
                "facts --all",
                "handlers --all",
                "handlers --all --json",
                "handlers --all --drop",
                "history --all -v",
                "history --all --json",
                "exec --all -- cat lines",
                "exec --all --json -- cat lines",
            })
    void hostOutputCannotControlTheTerminal(String command) throws IOException {
        String printed = suil(command);

        check(printed);
        if (command.contains("--module site")) { // the others do not decrypt the secret, so they cannot know it
            assertThat(printed).doesNotContain(PASSWORD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"runs show -v", "runs show --json", "runs show --html"})
    void recordedHostOutputCannotControlTheTerminal(String command) throws IOException {
        suil("apply --all --module site --confirm");

        String printed = suil(command);

        check(printed);
        assertThat(printed).doesNotContain(PASSWORD);
    }

    private static void check(String printed) {
        assertThat(printed).contains("owned").doesNotContainPattern("##\\w*\\[");
        assertThat(printed.codePoints().filter(HostileTextTest::isControl).mapToObj(Character::getName))
                .as(printed)
                .isEmpty();
        assertThat(printed.lines().map(String::strip).filter(line -> line.startsWith("::")))
                .allMatch(line -> line.matches("::(group|endgroup|error file=modules/).*"));
    }

    private static boolean isControl(int point) {
        return Character.isISOControl(point) && point != '\n' && point != '\t' || point == 0x202e;
    }

    /** Returns the output of a command, or the plan that it saves. */
    private String suil(String command) throws IOException {
        String printed = SuilCommand.in(scratch, scratch)
                .with(Map.of("GITHUB_ACTIONS", "true", "SUIL_AGE_KEY", key.identity()))
                .run(command.replace("cat lines", "cat " + host.root() + "/lines")
                        .split(" "))
                .all();
        Path plan = scratch.resolve("plan.json");
        return Files.exists(plan) ? Files.readString(plan) : printed;
    }

    private void write(String file, String text) throws IOException {
        Path path = scratch.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
