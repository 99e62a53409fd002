package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.template.Templates;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The templates page lists every name, filter, test and function, with the descriptions from the code.
 * {@code -Dsuil.rewrite} regenerates it.
 */
class TemplatesPageTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "templates.md");

    @Test
    void pageMatchesTheImplementation() throws IOException {
        Map<String, Map<String, String>> tables = new LinkedHashMap<>(Templates.reference());
        tables.put("Names", ModuleScope.described());
        String page = Files.readString(PAGE);
        String wanted = page;
        for (Map.Entry<String, Map<String, String>> table : tables.entrySet()) {
            wanted = Pattern.compile("(?<=\n## " + table.getKey() + "\n).*?(?=\n## |\\z)", Pattern.DOTALL)
                    .matcher(wanted)
                    .replaceFirst(Matcher.quoteReplacement("\n" + table(table.getValue())));
        }
        if (Expected.REWRITE) {
            Files.writeString(PAGE, wanted);
        } else {
            assertThat(page).isEqualTo(wanted);
        }
    }

    private static String table(Map<String, String> rows) {
        StringBuilder table = new StringBuilder("| | |\n| --- | --- |\n");
        rows.forEach((name, what) ->
                table.append("| `").append(name).append("` | ").append(what).append(" |\n"));
        return table.toString();
    }
}
