package dev.suil.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.problem.Problem;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** suil reads a value as the other program means it, or else warns or refuses. */
@Tag(Tier.CI)
@Tag(Subject.SECURITY)
final class DotEnvOfOtherProgramsTest {

    private static final List<String> VALUES = List.of(
            "plain",
            "two words",
            "blue #7 horse",
            "a#b",
            "it's",
            "say \"hi\"",
            "pa$$word",
            "back\\slash",
            "first\nsecond\n",
            "tab\there",
            "Müller",
            "a=b;c&d",
            "`id`",
            "${HOME}");

    @TempDir
    private Path folder;

    @Test
    @Needs(programs = "sops")
    void fileFromSops() throws IOException {
        WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
        Files.writeString(folder.resolve("plain.json"), new ObjectMapper().writeValueAsString(named()));
        sh(
                Map.of("SOPS_AGE_KEY", key.identity(), "SOPS_AGE_RECIPIENTS", key.recipient()),
                "sops encrypt plain.json >secrets.json && sops -d --output-type dotenv secrets.json >.env");

        assertThat(readAsMeant(named())).contains("plain", "two words", "a#b", "it's", "pa$$word", "Müller");
    }

    @Test
    void fileFromPrintf() throws IOException {
        sh(
                named(),
                "LC_ALL=C.UTF-8 bash -c 'for name in ${!V_*}; do printf \"%s=%q\\n\" $name \"${!name}\"; done' >.env");

        assertThat(readAsMeant(named())).contains("plain", "a#b");
    }

    @Test
    @Needs(programs = "node-with-dotenv")
    void fileForDotenvOfNpm() throws IOException {
        Files.writeString(folder.resolve(".env"), """
                # A comment
                A=plain
                export B = two words # and a comment
                C="first\\nsecond"
                D='first\\nsecond'
                E="first
                second"
                F=`it's "this"`
                G: colon
                H="a # b" # comment
                I={"json": [1]}
                J=old
                J=new
                K='$A'
                """);
        String json = sh(
                Map.of(), "node-with-dotenv -p 'JSON.stringify(require(\"dotenv\").parse(fs.readFileSync(\".env\")))'");

        assertThat(readAsMeant(new ObjectMapper().readValue(json, new TypeReference<Map<String, String>>() {})))
                .containsExactly(
                        "plain",
                        "two words",
                        "first\\nsecond",
                        "first\nsecond",
                        "a # b",
                        "{\"json\": [1]}",
                        "new",
                        "$A");
    }

    private static Map<String, String> named() {
        return VALUES.stream().collect(Collectors.toMap(value -> "V_" + VALUES.indexOf(value), value -> value));
    }

    /** The values that suil reads without a word. Each must be right. */
    private List<String> readAsMeant(Map<String, String> meant) {
        List<String> silent = new ArrayList<>();
        meant.forEach((name, value) -> {
            List<Problem> warnings = new ArrayList<>();
            try {
                String read = Settings.read(Map.of(), folder, folder)
                        .warningTo(warnings::add)
                        .secret(name);
                if (warnings.isEmpty()) {
                    assertThat(read).isEqualTo(value);
                    silent.add(read);
                }
            } catch (CommandException e) {
                assertThat(e).hasMessageStartingWith(".env:");
            }
        });
        return silent;
    }

    private String sh(Map<String, String> variables, String script) throws IOException {
        SuilCommand.Result result =
                SuilCommand.in(folder, folder).with(variables).shell(script);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }
}
