package dev.suil.internal.types.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of {@code sync}, with each shell and set of programs. No undo runs here, so the host stores no list. */
@Tag(Tier.VERIFY)
class SyncOnNodeTest {

    private static final String LONG = "long".repeat(40);

    @TempDir
    Path folder;

    private Resource synced(Map<String, String> texts) {
        return new Synced(texts).into(folder + "/www", Optional.empty());
    }

    private static List<String> changes(LocalNode node, Resource resource) {
        return resource.plan(node.read(resource), false).changes().stream()
                .map(Change::what)
                .toList();
    }

    @OnEveryNode
    void oddNamesArriveChangeAndGo(LocalNode node) throws IOException {
        Resource first = synced(Map.of(
                "line\nbreak",
                "1",
                "a\\b\r",
                "1",
                LONG + "/" + LONG,
                "1",
                "link",
                "->" + LONG,
                "run",
                "1",
                "x/y",
                "1"));
        Resource second = synced(Map.of(
                "line\nbreak", "2", "a\\b\r", "1", "link/a", "2", "run", "#!", "x", "->run", "up/l\n", "->../run"));

        node.apply(first);
        assertThat(changes(node, first)).containsExactly("list of copied files");
        assertThat(Files.readSymbolicLink(folder.resolve("www/link"))).hasToString(LONG);
        node.apply(second);

        assertThat(changes(node, second)).containsExactly("list of copied files");
        assertThat(folder.resolve("www").toFile().list())
                .containsExactlyInAnyOrder("line\nbreak", "a\\b\r", "link", "run", "x", "up");
        assertThat(folder.resolve("www/line\nbreak")).hasContent("2");
        assertThat(folder.resolve("www/x")).isSymbolicLink().isExecutable();
    }

    @OnEveryNode
    void aStreamThatBreaksOffChangesNothing(LocalNode node) {
        node.apply(synced(Map.of("index.html", "old", "old.js", "old")));
        Resource next = synced(Map.of("index.html", "new", "new.js", "new"));
        Operation whole = next.plan(node.read(next), false).operations().get(0);

        for (int length : List.of(0, 514, 1024, 2048)) {
            assertThat(node.run(whole.withInput(Arrays.copyOf(whole.input(), length)))
                            .status())
                    .isNotZero();
            assertThat(folder.resolve("www").toFile().list()).containsExactlyInAnyOrder("index.html", "old.js");
            assertThat(folder.resolve("www/index.html")).hasContent("old");
        }
    }
}
