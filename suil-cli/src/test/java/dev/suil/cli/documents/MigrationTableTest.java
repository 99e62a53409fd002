package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace.Checked;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.testkit.TestWorkspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of the table "Task by task" has items that suil accepts. */
final class MigrationTableTest {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @TempDir
    Path scratch;

    static Stream<String> rows() {
        String page = Pages.text(Pages.DOCS.resolve("migration.md"));
        String table = page.substring(page.indexOf("### Task by task"));
        return table.substring(0, table.indexOf("\n\nThere is no equivalent"))
                .lines()
                .filter(line -> line.startsWith("| ") && line.contains("`- {"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void itemsInEachRowAreValid(String row) {
        String suil = row.split("(?<!\\\\)\\|")[2];
        List<String> module = new ArrayList<>();
        List<String> items = new ArrayList<>(List.of("resources:"));
        CODE.matcher(suil)
                .results()
                .map(code -> code.group(1).replace("\\|", "|"))
                .forEach(code -> {
                    if (code.startsWith("- {")) {
                        items.add("  " + code);
                    } else if (code.startsWith("facts: ") || code.startsWith("vars: ")) {
                        module.add(code);
                    }
                });
        module.addAll(items);
        Path workspace = TestWorkspace.empty()
                .role("r", "modules: [m]")
                .node("n", "role: r")
                .knownOs("n", "debian", "12")
                .module(
                        "m",
                        "data/main.yaml",
                        "m:",
                        "  ntp: chrony",
                        "  zones: [a, b]",
                        "  tls: yes",
                        "  version: 2",
                        "  settings: {colour: blue}",
                        "  users: {ann: {shell: /bin/bash, gone: no}}")
                .module("m", "module.yaml", module.toArray(String[]::new))
                .writeTo(scratch.resolve("workspace"));

        Checked checked = Suil.open(workspace, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")))
                .check();

        assertThat(checked.problems()).as(String.join("\n", module)).isEmpty();
        assertThat(checked.nodes()).isEqualTo(1);
    }
}
