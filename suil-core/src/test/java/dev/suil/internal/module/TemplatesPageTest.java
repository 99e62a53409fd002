package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.template.TestTemplate;
import dev.suil.internal.template.filters.OwnFilters;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.syntax.TemplateParser;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The pages on templates and filters list every name. {@code -Dsuil.rewrite} writes the lists, and each example's result. */
class TemplatesPageTest {

    private static final Path TEMPLATES = Path.of("..", "docs", "reference", "templates.md");
    private static final Path FILTERS = TEMPLATES.resolveSibling("filters.md");
    private static final Pattern EXAMPLE = Pattern.compile("(?m)(?<= )\\| `(\\{[{%][^`]*)` \\| `([^`]*)` \\|$");

    private static final Pattern NAME = Pattern.compile("`([^` (]+)[^`]*`");
    private String page = "";

    @Test
    void templatesPageMatchesTheImplementation() throws IOException {
        page = Files.readString(TEMPLATES);
        StringBuilder names = new StringBuilder();
        ModuleScope.described().forEach((name, meaning) -> names.append("| `" + name + "` | " + meaning + " |\n"));
        replace(table("Names"), names.toString());
        assertThat(namesIn("Templates")).containsExactlyInAnyOrderElementsOf(TemplateParser.TAGS);
        list("methods", Methods.names());
        list("variables", AnsibleVariables.names());

        check(TEMPLATES);
    }

    @Test
    void filtersPageMatchesTheImplementation() throws IOException {
        page = Files.readString(FILTERS);
        assertThat(namesIn("Jinja's filters")).containsExactlyInAnyOrderElementsOf(Builtins.FILTERS.keySet());
        assertThat(namesIn("Jinja's tests")).containsExactlyInAnyOrderElementsOf(Builtins.TESTS.keySet());
        assertThat(namesIn("Functions")).containsExactlyInAnyOrderElementsOf(Builtins.FUNCTIONS.keySet());
        assertThat(namesIn("suil's filters")).containsExactlyInAnyOrderElementsOf(OwnFilters.FILTERS.keySet());
        assertThat(namesIn("suil's tests")).containsExactlyInAnyOrderElementsOf(OwnFilters.TESTS.keySet());

        check(FILTERS);
    }

    private void check(Path file) throws IOException {
        page = EXAMPLE.matcher(page).replaceAll(row -> Matcher.quoteReplacement(withResult(row.group(1))));
        if (Expected.REWRITE) {
            Files.writeString(file, page);
        }
        assertThat(file).as(Expected.HINT).hasContent(page);
    }

    private static String withResult(String example) {
        String result = TestTemplate.render(example.replace("\\|", "|"));
        return "| `" + example + "` | `" + result.replace("\n", "\\n") + "` |";
    }

    /** Fills the row of a table whose first cell is {@code label}. */
    private void list(String label, Collection<String> names) {
        replace(
                find("\n\\| " + label + " \\| (.*) \\|\n"),
                names.stream().sorted().map(name -> "`" + name + "`").collect(Collectors.joining(", ")));
    }

    private List<String> namesIn(String heading) {
        return table(heading)
                .group(1)
                .lines()
                .flatMap(row ->
                        NAME.matcher(row.substring(0, row.indexOf(" | "))).results())
                .map(name -> name.group(1))
                .toList();
    }

    /** The first table under {@code heading}, with its rows as group 1. */
    private MatchResult table(String heading) {
        return find("\n#+ " + Pattern.quote(heading) + "\n(?s:.*?)\n\\| --- .*\n((?:\\|.*\n)*)");
    }

    private MatchResult find(String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(page);
        assertThat(matcher.find()).as(pattern).isTrue();
        return matcher;
    }

    private void replace(MatchResult place, String text) {
        page = page.substring(0, place.start(1)) + text + page.substring(place.end(1));
    }
}
