package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails for any code block in the documents that no test runs. {@link DocumentsTest} follows files and {@code console}
 * blocks on any page. Every other block needs a row in {@link #TESTS}.
 */
final class EveryBlockTest {

    /**
     * Each row has a page or folder, the test that reads it, the number of blocks (* for all), and a pattern for how they start.
     */
    private static final String TESTS = """
            ../README.md                SnippetsTest             1  yaml
            resource-types.md           NewTypeTest              1  java
            cookbook.md                 RealNodesCookbookTest    *  \\w+ \\S
            cookbook.md                 RealNodesCookbookTest    2  (sh|crontab)\\n
            embedding.md                EmbeddingTest            2  java\\nimport|indented
            embedding.md                EmbeddingDocumentTest    7  java\\npackage
            embedding.md                JavaInDocumentsTest      *  java\\n(?!import|package)
            embedding.md                SettingsInDocumentsTest  1  xml
            example/README.md           CommandsInDocumentsTest  *  indented\\n(suil .*\\n)+\\z
            install.md                  SnippetsTest             1  indented\\nPATH=
            migration.md                RealNodesImportTest      2  console hosts
            nixos.md                    RealNodesNixosTest       *  \\w+ \\S
            performance.md              BuildCommandsTest        *  indented
            reference/cli.md            CommandsInDocumentsTest  *  indented\\n(suil [a-z].*\\n)+\\z
            reference/cli.md            RealNodesCookbookTest    2  sh inventory|console hosts
            reference/cli.md            SnippetsTest             3  json|indented\\n(mkdir|suil \\[)
            reference/modules.md        JavaInDocumentsTest      *  java\\n(?!import|package)
            reference/modules.md        SnippetsTest             4  yaml\\n(all|resources|facts|modules:\\s+nginx):
            reference/modules.md        ModulesDocumentTest      7  yaml|java|\\n
            reference/operations.md     CommandsInDocumentsTest  *  indented\\n(suil .*\\n)+\\z
            reference/operations.md     RealNodesCookbookTest    1  text
            reference/ready-modules.md  SnippetsTest             1  yaml\\n.*\\n.*builtin
            reference/ready             ReadyPagesTest           *  yaml
            reference/records.md        SnippetsTest             1  indented
            reference/types             RealNodesExamplesTest    *  yaml\\n
            reference/secrets.md        SnippetsTest             2  indented
            sharding.md                 RealNodesSlurmTest       3  sh \\S|indented
            sharding.md                 SettingsInDocumentsTest  1  yaml
            tour.md                     RealNodesTutorialTest    *  \\w+ \\S
            tutorial.md                 RealNodesTutorialTest    *  \\w+ \\S
            """;

    private record Row(String page, String test, String count, Pattern start) {
        boolean has(CodeBlock block) {
            return start.matcher((block.language() + " " + block.argument()).strip() + "\n" + block.code())
                    .lookingAt();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.suil.cli.documents.Pages#all")
    void everyBlockHasATest(Path page) {
        List<CodeBlock> left = notFollowed(Pages.text(page));
        for (Row row : rows()) {
            if (page.startsWith(Pages.DOCS.resolve(row.page()).normalize())) {
                List<CodeBlock> tested = left.stream().filter(row::has).toList();
                assertThat(tested).as("%s", row).isNotEmpty();
                if (!row.count().equals("*")) {
                    assertThat(tested).as("%s", row).hasSize(Integer.parseInt(row.count()));
                }
                left.removeAll(tested);
            }
        }
        left.removeIf(block -> BuildCommandsTest.runs(block) || block.language().equals("diagram"));

        assertThat(left)
                .as("blocks of %s without a test: write one, and add it to EveryBlockTest.TESTS", page)
                .isEmpty();
    }

    @Test
    void everyListedTestNamesItsPage() throws IOException {
        for (Row row : rows()) {
            assertThat(source(row.test()).contains(row.page().replaceFirst(".*/", "")))
                    .as("%s", row)
                    .isTrue();
        }
    }

    @Test
    void everyCookbookRecipeIsTested() throws IOException {
        String tests = source("RealNodesCookbookTest") + source("CookbookFleet") + source("RealNodesReadyRecipesTest");

        assertThat(Pattern.compile("\n\n##+ ").splitAsStream(Pages.text(Pages.DOCS.resolve("cookbook.md"))))
                .filteredOn(section -> !CodeBlock.in(section).isEmpty())
                .map(section -> section.substring(0, section.indexOf('\n')))
                .isNotEmpty()
                .allMatch(heading -> tests.contains("(\"" + heading + "\")"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    ls\n",
                "```\nls\n```\n",
                "- item\n\n  ```sh\n  ls\n  ```\n",
                "~~~sh\nls\n~~~\n",
                "```sh unused.sh\nls\n```\n",
                "```console hosts\nls\n```\n"
            })
    void untestedBlockIsFound(String block) {
        assertThat(notFollowed("```console\n$ suil init\n```\n\n" + block))
                .map(CodeBlock::code)
                .containsExactly("ls\n");
    }

    /** All blocks except those that DocumentsTest follows: commands that need no host, and the files before them. */
    private static List<CodeBlock> notFollowed(String page) {
        List<CodeBlock> left = new ArrayList<>();
        for (CodeBlock block : CodeBlock.in(page)) {
            if (block.isConsole() && block.argument().isEmpty()) {
                left.removeIf(CodeBlock::isFile);
            } else {
                left.add(block);
            }
        }
        return left;
    }

    private static List<Row> rows() {
        return TESTS.lines()
                .map(line -> line.split(" {2,}", 4))
                .map(cells -> new Row(cells[0], cells[1], cells[2], Pattern.compile(cells[3])))
                .toList();
    }

    private static String source(String test) throws IOException {
        List<Path> found = Pages.testSources().stream()
                .filter(file -> file.endsWith(test + ".java"))
                .toList();
        assertThat(found).as(test).hasSize(1);
        return Pages.text(found.get(0));
    }
}
