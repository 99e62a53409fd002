package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ImportedInventory;
import dev.suil.InventoryImport;
import dev.suil.Suil;
import dev.suil.cli.importing.AnsiblePair.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the play of each {@link AnsiblePair}. {@link ImportedPairs} applies the complete drafts. */
final class ImportedPairsTest {

    static final Set<String> WITH_GAPS = Set.of(
            "remove-the-files-that-nobody-declares",
            "one-mode-for-a-tree",
            "a-line-in-a-file-that-is-also-a-template",
            "instances-of-a-unit",
            "stop-a-service-if-the-host-has-it",
            "a-restart-as-a-task",
            "unpack-over-an-installation",
            "rights-of-a-postgresql-role",
            "load-a-schema-once");

    private static final String KEY = "AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0";

    static Path workspace(AnsiblePair pair, Round round, Path scratch) {
        return scratch.resolve(pair.name() + "/" + round + "/suil");
    }

    /** Returns the gaps. */
    static List<ImportedInventory.Note> draft(AnsiblePair pair, Round round, Path scratch) throws IOException {
        Path workspace = Files.createDirectories(workspace(pair, round, scratch));
        Path project = workspace.resolveSibling("ansible");
        pair.writeProject(project, round);
        ImportedInventory result = InventoryImport.of(project.resolve("hosts"))
                .withPlaybook(project.resolve("site.yml"))
                .rolesInto(workspace);
        return result.modules().stream()
                .flatMap(module -> result.gaps(module).stream())
                .toList();
    }

    @Test
    void onlyTheListedPlaysHaveGaps(@TempDir Path scratch) throws IOException {
        Map<String, List<ImportedInventory.Note>> gaps = new TreeMap<>();
        for (AnsiblePair pair : AnsiblePair.in(
                AnsiblePair.allText().replace("AAAA...laptop", KEY + "B").replace("AAAA...desktop", KEY + "C"))) {
            gaps.put(pair.name(), draft(pair, Round.FIRST, scratch));
            assertThat(Suil.open(workspace(pair, Round.FIRST, scratch)).check().problems())
                    .as(pair.name())
                    .isEmpty();
        }
        gaps.values().removeIf(List::isEmpty);
        assertThat(gaps).containsOnlyKeys(WITH_GAPS);
    }
}
