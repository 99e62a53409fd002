package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.importing.AnsiblePair.Round;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the page "In Ansible, in suil" without hosts. {@code -Dsuil.rewrite} regenerates its list of contents. */
final class AnsiblePairTest {

    private static final String KEY = "AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B";
    private static final String OTHER_KEY = "AAAAC3NzaC1lZDI1NTE5AAAAIGrYvGmFTzXbYcQb8x6L2J8m6mZ2bEo5h0Lq3b2m5l0C";

    static List<AnsiblePair> pairs() throws IOException {
        return AnsiblePair.in(
                AnsiblePair.allText().replace("AAAA...laptop", KEY).replace("AAAA...desktop", OTHER_KEY));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void modulesAreValidUnlessThePageSaysOtherwise(AnsiblePair pair, @TempDir Path scratch) throws IOException {
        assertThat(pair.blocks().keySet())
                .contains("variables", "Ansible", "in force")
                .allMatch(
                        label -> label.matches("variables|Ansible|in force|suil(, module \\w+)?|(templates|files)/.+"));
        Path workspace = scratch.resolve("workspace");
        AnsiblePair.write(workspace.resolve("data/nodes/web-02.example.com.yaml"), "role: web\n");
        AnsiblePair.write(
                workspace.resolve("facts/web-02.example.com/suil.yaml"), "{family: debian, release: \"12\"}\n");
        for (Round round : Round.values()) {
            pair.writeWorkspace(workspace, round);

            SuilCommand.Result result = SuilCommand.in(workspace, scratch).run("validate");

            boolean refused = pair.stated("suil", round).orElse("").equals(AnsiblePair.REFUSED);
            assertThat(result.exit()).as(result.all()).isEqualTo(refused ? ExitCode.DATA : 0);
        }
    }

    @Test
    void contentsListEveryPair() throws IOException {
        String page = Files.readString(AnsiblePair.PAGE);
        int start = page.indexOf("## Contents\n") + "## Contents\n".length();
        String subjects = page.substring(page.indexOf("\n## ", start));
        StringBuilder contents = new StringBuilder();
        for (String line : subjects.lines().toList()) {
            if (line.startsWith("## ")) {
                contents.append("\n- **").append(line.substring(3)).append(":**");
            } else if (line.startsWith("### ")) {
                String title = line.substring(4);
                contents.append(contents.toString().endsWith("**") ? "" : " ·")
                        .append("\n  [%s](#%s)".formatted(title, AnsiblePair.anchor(title)));
            }
        }
        String wanted = page.substring(0, start) + contents + "\n" + subjects;
        if (Expected.REWRITE) {
            Files.writeString(AnsiblePair.PAGE, wanted);
        }

        assertThat(AnsiblePair.PAGE).as(Expected.HINT).hasContent(wanted);
    }
}
