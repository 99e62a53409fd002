package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.template.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests an open workspace whose files change. */
class RefreshTest {

    private static final String A = "a.example.com";
    private static final String B = "b.example.com";

    @TempDir
    Path folder;

    private WorkspaceFolder workspace;

    @BeforeEach
    void layOut() {
        workspace = new WorkspaceFolder(folder)
                .file("data/common.yaml", "")
                .file("data/roles/web.yaml", "modules: [shop]\nshop: {port: 80}\n")
                .file("data/nodes/" + A + ".yaml", "role: web\n")
                .file("data/nodes/" + B + ".yaml", "role: web\nshop: {name: b}\n");
    }

    @Test
    void refreshReturnsTheSameInstanceIfNothingChanged() {
        OpenWorkspace opened = Suil.open(folder);
        assertThat(opened.refresh()).isSameAs(opened);
        opened.resolve(Run.all());
        WorkspaceFacade.layered(opened).modules();
        assertThat(opened.refresh()).isSameAs(opened);
    }

    @ParameterizedTest
    @CsvSource({
        "data/roles/web.yaml, 'modules: [shop]\nshop: {port: 81}\n'", // the same length as before
        "data/nodes/a.example.com.yaml, 'role: web\nshop: {port: 81}\n'",
        "data/modules/shop.yaml, 'shop: {port: 81}\n'",
        "data/modules/shop.json, '{\"shop\": {\"port\": 81}}'",
        "modules/shop/data/main.yaml, 'shop: {extra: 81}\n'",
        "facts/a.example.com/suil.yaml, '{family: debian, release: 12}'",
        "modules/shop/module.yaml, 'resources: []\n'",
        "data/common.yaml, 'deployment: {ssh_user: root}\n'"
    })
    void changedOrNewFileIsSeenOnlyAfterARefresh(String file, String content) {
        OpenWorkspace opened = Suil.open(folder);
        Directory before = opened.resolve(Run.all());
        workspace.file(file, content);
        assertThat(opened.resolve(Run.all())).isEqualTo(before);

        OpenWorkspace refreshed = opened.refresh();
        assertThat(refreshed).isNotSameAs(opened);
        assertThat(refreshed.resolve(Run.all())).isEqualTo(Suil.resolve(folder, Run.all()));
        assertThat(refreshed.refresh()).isSameAs(refreshed);
        assertThat(opened.resolve(Run.all())).isEqualTo(before);
    }

    @Test
    void refreshFindsAddedAndRemovedNodes() throws IOException {
        OpenWorkspace opened = Suil.open(folder);
        opened.resolve(Run.all());
        Files.delete(folder.resolve("data/nodes/" + A + ".yaml"));
        workspace.file("data/nodes/c.example.com.yaml", "role: web\n");
        assertThat(opened.refresh().resolve(Run.all()).nodes())
                .extracting(Node::name)
                .containsExactly(B, "c.example.com");
    }

    @Test
    void failedRefreshLeavesTheOpenWorkspaceUnchanged() {
        OpenWorkspace opened = Suil.open(folder);
        Directory before = opened.resolve(Run.all());
        workspace.file("data/common.yaml", "phases: [\n");
        assertThatExceptionOfType(SuilException.class).isThrownBy(opened::refresh);
        assertThat(opened.resolve(Run.all())).isEqualTo(before);
        workspace.file("data/common.yaml", "");
        assertThat(opened.refresh()).isSameAs(opened);
    }

    @ParameterizedTest
    @CsvSource({
        "data/common.yaml, true",
        "data/roles/web.yaml, true",
        "data/nodes/a.example.com.yaml, true",
        "facts/a.example.com/suil.yaml, true",
        "data/nodes/b.example.com.yaml, false"
    })
    void refreshWatchesOnlyTheFilesThatARunHasRead(String file, boolean watched) {
        OpenWorkspace opened = Suil.open(folder);
        opened.resolve(Run.node(A));
        workspace.file(file, "# changed\n");
        assertThat(opened.refresh() != opened).isEqualTo(watched);
    }

    /** A source that counts its calls. */
    private static final class Cmdb implements LayerSource {
        private final Map<String, String> nodes = new HashMap<>();
        private final AtomicInteger single = new AtomicInteger();
        private final AtomicInteger atOnce = new AtomicInteger();

        @Override
        public Set<String> names(String folder) {
            return folder.equals("data/nodes") ? nodes.keySet() : Set.of();
        }

        @Override
        public Optional<Text> read(String path) {
            single.incrementAndGet();
            return Optional.ofNullable(nodes.get(path.substring(path.lastIndexOf('/') + 1)))
                    .map(Cmdb::text);
        }

        @Override
        public Optional<Map<String, Text>> readAll(String folder) {
            atOnce.incrementAndGet();
            Map<String, Text> all = new HashMap<>();
            if (folder.equals("data/nodes")) {
                nodes.forEach((name, text) -> all.put(name, text(text)));
            }
            return Optional.of(all);
        }

        private static Text text(String text) {
            return new Text("cmdb", text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void aSourceIsAskedForAllNodesAtOnce() {
        Cmdb cmdb = new Cmdb();
        for (int i = 0; i < 200; i++) {
            cmdb.nodes.put("n" + i + ".yaml", "role: web\n");
        }
        OpenWorkspace opened = Suil.open(
                folder,
                WorkspaceOptions.defaults().withCache(folder.resolve("cache")).withSource(cmdb));
        assertThat(opened.resolve(Run.all()).nodes()).hasSize(202);
        assertThat(cmdb.atOnce).hasValue(2);
        assertThat(cmdb.single).hasValueLessThan(20);

        assertThat(opened.refresh()).isSameAs(opened);
        cmdb.nodes.put("n7.yaml", "role: web\nshop: {port: 7}\n");
        assertThat(opened.refresh().resolve(Run.all()).node("n7").orElseThrow().get("shop.port", int.class))
                .isEqualTo(7);
        assertThat(cmdb.single).hasValueLessThan(100);
    }
}
