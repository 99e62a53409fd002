package dev.suil.cli.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.LayerSource;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.cli.testing.PruningHost;
import dev.suil.ssh.GitModules;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workspaces in one process share no state. */
@Tag(Tier.VERIFY)
final class IndependentWorkspacesTest extends PruningHost {

    @Test
    void closedZipFileBreaksNoLaterPlan() throws IOException {
        resources("{file: HOST/a, content: a}");
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("upload.zip"), Map.of("create", "true"))) {
            for (Map.Entry<String, String> layer : layers().entrySet()) {
                Path file = zip.getPath(layer.getKey());
                Files.createDirectories(file.resolveSibling(""));
                Files.writeString(file, layer.getValue());
            }
            OpenWorkspace opened = Suil.open(zip.getPath("/"), withState());
            assertThat(plan(opened).nodes()).hasSize(1);
            // This run starts no program before the file is closed.
            assertThat(SuilRun.of(opened, Run.all(), RunSettings.defaults())).isNotNull();
        }

        assertThat(plan(Suil.open(workspace())).nodes()).hasSize(1);
    }

    @Test
    void layersWithoutAFolderArePlannedAndApplied() throws IOException {
        OpenWorkspace opened = Suil.openLayers(LayerSource.of(layers()), withState());

        SavedPlan plan = plan(opened);

        assertThat(plan.nodes()).hasSize(1);
        assertThat(SuilRun.of(opened, Run.all(), RunSettings.defaults())
                        .apply(plan)
                        .problems())
                .isEmpty();
        assertThat(folder.resolve("state/.runs")).isNotEmptyDirectory();
    }

    @Test
    void gitLosesOnlyTheVariablesOfItsOwnWorkspace() throws IOException {
        Path other = Files.createDirectories(folder.resolve("other/data")).resolveSibling("");
        Files.writeString(other.resolve("data/common.yaml"), "m: {token: !ENV FORGE_TOKEN}");
        GitModules.of(other).install();

        assertThat(failedClone()).contains("token=abc").doesNotContain("FORGE_TOKEN");

        write("data/roles/web.yaml", "m: {token: !ENV FORGE_TOKEN, unset: !ENV NOT_SET}");
        assertThat(failedClone())
                .contains("token=none", "do not get FORGE_TOKEN,", "another name")
                .doesNotContain("NOT_SET", "abc");
    }

    /** In place of ssh, a command prints the token that it has got. */
    private String failedClone() throws IOException {
        write(
                "modules.yaml",
                "modules:\n  shared: {git: 'ssh://git.example.com/shared', version: " + "1".repeat(40) + "}");
        return GitModules.of(workspace())
                .withCache(folder.resolve("cache"))
                .withEnvironment(Map.of(
                        "PATH", String.valueOf(System.getenv("PATH")),
                        "FORGE_TOKEN", "abc",
                        "GIT_SSH_COMMAND", "echo token=${FORGE_TOKEN:-none} >&2; false"))
                .install()
                .problems()
                .toString();
    }

    private Map<String, String> layers() throws IOException {
        return Map.of(
                "data/common.yaml", Files.readString(workspace().resolve("data/common.yaml")),
                "data/roles/web.yaml", "modules: []",
                "data/nodes/a.yaml", "role: web");
    }

    private WorkspaceOptions withState() {
        return WorkspaceOptions.defaults().withState(folder.resolve("state"));
    }

    private static SavedPlan plan(OpenWorkspace opened) {
        return SuilRun.of(opened, Run.all(), RunSettings.defaults()).plan();
    }
}
