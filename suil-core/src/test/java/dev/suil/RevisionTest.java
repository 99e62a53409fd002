package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An open workspace is one revision: it keeps what it has read, and refuses what has changed since. */
class RevisionTest {

    @TempDir
    Path scratch;

    private final FileSystem memory = Jimfs.newFileSystem(Configuration.unix());

    private Path layOut(Path root) throws IOException {
        write(root, "data/common.yaml", "");
        write(root, "data/roles/web.yaml", "modules: [m]\nm: {v: A}");
        write(root, "data/roles/db.yaml", "modules: [m]\nm: {v: A}");
        write(root, "data/nodes/a.yaml", "role: web");
        write(root, "data/nodes/b.yaml", "role: db");
        write(root, "modules/m/module.yaml", "resources: [{file: /etc/a, content: A}]");
        return root;
    }

    private Path workspace(boolean inMemory) throws IOException {
        return layOut(inMemory ? memory.getPath("/ws") : scratch.resolve("ws"));
    }

    private static void write(Path root, String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text + "\n");
    }

    private static String value(OpenWorkspace opened, String node) {
        return opened.resolve(Run.node(node)).nodes().get(0).get("m.v", String.class);
    }

    private static void assertRefused(OpenWorkspace opened, String node) {
        assertThatThrownBy(() -> value(opened, node))
                .hasMessageContaining("[workspace.changed]")
                .hasMessageContaining("refresh()");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatWasReadStaysAndTheRestIsRefused(boolean inMemory) throws IOException {
        Path root = workspace(inMemory);
        OpenWorkspace opened = Suil.open(root);
        assertThat(value(opened, "a")).isEqualTo("A");

        write(root, "data/roles/web.yaml", "modules: [m]\nm: {v: B}");
        write(root, "data/roles/db.yaml", "modules: [m]\nm: {v: B}");

        assertThat(value(opened, "a")).isEqualTo("A");
        assertRefused(opened, "b");
        assertThat(value(opened.refresh(), "b")).isEqualTo("B");
        assertThat(value(opened, "a")).isEqualTo("A");
    }

    @Test
    void codeOfAnotherRevisionIsAProblemOfCheck() throws IOException {
        Path root = workspace(false);
        OpenWorkspace opened = Suil.open(root);
        opened.resolve(Run.all());
        write(root, "data/roles/web.yaml", "modules: [m]\nm: {v: B}");
        write(root, "modules/m/module.yaml", "resources: [{file: /etc/b, content: B}]");

        assertThat(opened.check().problems()).extracting(Problem::code).containsExactly(ProblemCode.WORKSPACE_CHANGED);
    }

    @Test
    void aDeletedLayerIsNotTakenForOneThatNeverExisted() throws IOException {
        Path root = workspace(false);
        write(root, "data/modules/m.yaml", "m: {w: 1}");
        write(root, "data/modules/other.yaml", "");
        OpenWorkspace opened = Suil.open(root);
        write(root, "data/common.yaml", "# B");
        Files.delete(root.resolve("data/modules/m.yaml"));

        assertRefused(opened, "a");
    }

    /** Git and many editors replace a file in two steps. Afterwards, its folder has the same names as before. */
    @ParameterizedTest
    @ValueSource(strings = {"data/roles/web.yaml", "data/modules/m.yaml", "data/nodes/b.yaml"})
    void aFileThatIsGoneForAMomentIsNotTakenForMissing(String path) throws Exception {
        Path root = workspace(false);
        write(root, "data/modules/m.yaml", "m: {w: 1}");
        for (int round = 0; round < 200; round++) {
            OpenWorkspace opened = Suil.open(root);
            FutureTask<Directory> resolved = new FutureTask<>(() -> opened.resolve(Run.all()));
            new Thread(resolved).start();
            while (!resolved.isDone()) {
                Files.move(Files.move(root.resolve(path), scratch.resolve("away")), root.resolve(path));
            }
            try {
                assertThat(resolved.get().nodes())
                        .extracting(node -> node.get("m.w", Integer.class))
                        .containsExactly(1, 1);
            } catch (ExecutionException e) {
                assertThat(e).hasMessageContaining("[workspace.changed]");
            }
        }
    }

    @Test
    void aFileThatWasReplacedBeforeOpeningIsRead() throws IOException {
        Path root = workspace(false);
        write(root, "data/modules/m.yaml", "m: {w: 1}");
        write(scratch, "saved", "m: {w: 2}");
        Files.delete(root.resolve("data/modules/m.yaml"));
        Files.move(scratch.resolve("saved"), root.resolve("data/modules/m.yaml"));

        assertThat(Suil.open(root).resolve(Run.all()).nodes())
                .extracting(node -> node.get("m.w", Integer.class))
                .containsExactly(2, 2);
    }

    @Test
    void anOlderFolderThatTakesThePlaceIsRefused() throws IOException {
        Path other = layOut(scratch.resolve("other"));
        Path root = workspace(false);
        OpenWorkspace opened = Suil.open(root);
        Files.move(root, scratch.resolve("away"));
        Files.move(other, root);

        assertRefused(opened, "b");
    }

    @Test
    void aSwappedLinkCountsOnlyAfterARefresh() throws IOException {
        Path other = layOut(scratch.resolve("other"));
        write(other, "data/roles/db.yaml", "modules: [m]\nm: {v: B}");
        Path current = Files.createSymbolicLink(scratch.resolve("current"), workspace(false));
        OpenWorkspace opened = Suil.open(current);
        assertThat(value(opened, "a")).isEqualTo("A");

        Files.delete(current);
        Files.createSymbolicLink(current, other);

        assertThat(value(opened, "b")).isEqualTo("A");
        assertThat(value(opened.refresh(), "b")).isEqualTo("B");
    }

    @Test
    void temporaryFilesAreNoChangeAndHideNoDeletion() throws IOException {
        Path root = workspace(false);
        OpenWorkspace opened = Suil.open(root);
        assertThat(value(opened, "a")).isEqualTo("A");
        write(root, "data/nodes/.DS_Store", "");
        write(root, "modules/m/.module.yaml.swp", "");
        assertThat(opened.check().problems()).isEmpty();

        OpenWorkspace again = Suil.open(root);
        write(root, "data/common.yaml", "# B");
        Files.delete(root.resolve("data/roles/db.yaml"));
        write(root, "data/roles/.DS_Store", "");
        assertRefused(again, "b");
    }

    @Test
    void factsRecordsAndOtherNodesAreNoChange() throws IOException {
        Path root = workspace(false);
        OpenWorkspace opened = Suil.open(root);
        write(root, "facts/b/suil.yaml", "family: debian\nrelease: '12'");
        write(root, ".runs/1/run.json", "{}");
        write(root, "data/nodes/c.yaml", "role: db");

        assertThat(opened.resolve(Run.node("b")).nodes().get(0).provisional()).isFalse();
    }

    @Test
    void refreshAcceptsAChangeToWhatWasNeverRead() throws IOException {
        Path root = workspace(false);
        OpenWorkspace opened = Suil.open(root);
        value(opened, "a");
        write(root, "data/roles/db.yaml", "modules: [m]\nm: {v: B}");

        assertThat(value(opened.refresh(), "b")).isEqualTo("B");
    }

    @Test
    void aWorkspaceThatIsOpenedDuringACheckoutRefusesWhatGitHasWritten() throws IOException {
        Path root = workspace(false);
        Files.createFile(Files.createDirectory(root.resolve(".git")).resolve("index.lock"));
        write(root, "data/roles/db.yaml", "modules: [m]\nm: {v: B}");

        assertThatThrownBy(() -> value(Suil.open(root), "b")).hasMessageContaining("[workspace.changed]");
    }

    @Test
    void classesAreCompiledFromWhatWasRead() throws IOException {
        Path root = workspace(false);
        Files.delete(root.resolve("modules/m/module.yaml"));
        write(root, "facts/a/suil.yaml", "family: debian\nrelease: '12'");
        String source = """
                import dev.suil.module.Resources;
                public class G implements dev.suil.module.Module<G.C> {
                    public record C(String v) {}
                    public Class<C> configuration() { return C.class; }
                    public void declare(C c, Resources r) { %s }
                }""";
        write(root, "modules/m/G.java", source.formatted(""));
        OpenWorkspace opened = Suil.open(root, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")));
        Suil.preview(opened, Run.all());

        write(root, "modules/m/G.java", source.formatted("throw new IllegalStateException(\"discarded\");"));
        assertThat(opened.check().problems()).isEmpty();
        write(root, "modules/m/G.java", source.formatted(""));

        assertThat(Suil.open(root, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")))
                        .check()
                        .problems())
                .isEmpty();
    }
}
