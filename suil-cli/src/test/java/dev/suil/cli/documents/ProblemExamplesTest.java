package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.problem.ProblemCode;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the example of each problem code in its own workspace: the files, then the command in the last block.
 * {@code -Dsuil.rewrite} writes what it prints into that block.
 */
final class ProblemExamplesTest {

    private static final Path PAGE = Pages.DOCS.resolve("reference/problems.md");
    private static final String RECIPIENT = "age18m8vuaqm07975yrxak4vcz36uhygnuxmvx0qexwvul47xsckydesazmdy7";

    private static final Map<String, String> WORKSPACE = Map.of(
            "data/common.yaml", "edition: 2\n",
            "data/nodes/web-01.yaml", "role: web\n",
            "data/roles/web.yaml", "modules: [shop]\n",
            "modules/shop/module.yaml", "resources: []\n");

    /** A few lines of text cannot cause these. */
    private static final Set<String> WITHOUT_EXAMPLE = Set.of(
            "command.failed",
            "command.interrupted",
            "library.conflict",
            "lookup.narrowed",
            "module.moved",
            "module.unreachable",
            "module.upgrade",
            "nixos.build",
            "nixos.evaluate",
            "os.changed",
            "phase.unknown",
            "plan.changed",
            "secret.other-recipients",
            "workspace.changed",
            "workspace.unreadable",
            "yaml.encoding");

    @ParameterizedTest
    @EnumSource(ProblemCode.class)
    void examplePrintsItsMessage(ProblemCode code, @TempDir Path scratch) throws IOException {
        String page = Pages.text(PAGE);
        String section = new FollowedPage(page).section(code.id()).text();
        List<CodeBlock> blocks = CodeBlock.in(section);
        assertThat(blocks.isEmpty()).as("has no example").isEqualTo(WITHOUT_EXAMPLE.contains(code.id()));
        if (blocks.isEmpty()) {
            return;
        }
        SuilCommand suil = SuilCommand.in(Files.createDirectory(scratch.resolve("site")), scratch);
        String secret = suil.with("SUIL_AGE_RECIPIENT", RECIPIENT)
                .run("encrypt", "--generate")
                .out()
                .strip();
        String otherKey = suil.run("keygen").out().replaceAll("(?m)^#.*\n", "").strip();
        Map<String, String> files = new LinkedHashMap<>(WORKSPACE);
        blocks.stream().filter(CodeBlock::isFile).forEach(block -> files.put(block.argument(), block.code()));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = suil.folder().resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(
                    path, file.getValue().replace("!ENC ...", secret).replace("AGE-SECRET-KEY-1...", otherKey));
        }
        String shown = blocks.get(blocks.size() - 1).code();
        String command = shown.substring(0, shown.indexOf('\n'));

        SuilCommand.Result result = suil.line(command.substring("$ ".length()));

        String printed = command + "\n" + (command.contains("--json") ? result.out() : message(code, result.all()));
        assertThat(printed).as(result.all()).contains(code.id());
        if (Expected.REWRITE) {
            Files.writeString(PAGE, page.replace(section, section.replace(shown, printed)));
        } else {
            assertThat(shown).as(Expected.HINT).isEqualTo(printed);
        }
    }

    /** The first problem with this code. Its source lines are left out, because the example shows the files. */
    private static String message(ProblemCode code, String output) {
        return List.of(output.split("(?m)^(?=\\S)")).stream()
                .filter(problem -> problem.contains("[" + code.id() + "]"))
                .findFirst()
                .orElse("")
                .replaceAll("(?m)^    .*\n +\\^+\n", "");
    }
}
