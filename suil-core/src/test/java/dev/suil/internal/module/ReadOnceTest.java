package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Suil;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.resource.Bytes;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code git pull} in the middle of a run does not mix two versions of a module. */
class ReadOnceTest {

    private static final NodeContext NODE =
            new NodeContext("a", "web", new OsFacts("debian", "12", null, null, null), Map.of());

    @TempDir
    Path folder;

    @BeforeEach
    void layOut() throws IOException {
        write("data/common.yaml", "");
        write("modules/web/module.yaml", "resources: [{file: /etc/old, template: page}]\n");
        write("modules/web/templates/page", "old");
        write("modules/web/files/page", "old");
    }

    @Test
    void anOpenedWorkspaceKeepsTheModulesThatItRead() throws IOException {
        OpenWorkspace workspace = Suil.open(folder);
        LoadedModule before = load(workspace);
        String declared = declare(before);

        write("modules/web/module.yaml", "resources: [{file: /etc/new, source: page}]\n");
        write("modules/web/templates/page", "new");
        write("modules/web/files/page", "new");
        write("modules/web/files/more", "new");

        assertThat(declare(before)).isEqualTo(declared).contains("/etc/old");
        assertThat(load(workspace).digest()).isEqualTo(before.digest());
        assertThat(declare(load(workspace))).isEqualTo(declared);
        assertThat(declare(load(Suil.open(folder)))).contains("/etc/new");
    }

    @Test
    void largeFileIsDigestedOnceAndItsChangeIsNoticed() throws IOException {
        Path file = Files.write(folder.resolve("modules/web/files/large"), new byte[100]);
        Revision revision = new Revision(folder);
        Bytes content = revision.files().content("modules/web/files/large", 10).orElseThrow();
        assertThat(content.isInMemory()).isFalse();
        assertThat(content).isEqualTo(Bytes.of(new byte[100])).hasSameHashCodeAs(Bytes.of(new byte[100]));
        assertThat(revision.isCurrent(Set.of())).isTrue();

        Files.writeString(file, "x".repeat(100));
        assertThat(revision.files().content("modules/web/files/large", 10)).containsSame(content);
        assertThat(revision.isCurrent(Set.of())).isFalse();
        assertThatThrownBy(content::toArray).hasMessageContaining("large: the file changed during this run");
    }

    private static LoadedModule load(OpenWorkspace workspace) {
        return new ModuleLoader(WorkspaceFacade.layered(workspace)).load("web").orElseThrow();
    }

    private static String declare(LoadedModule module) {
        Mapping nothing = new Mapping(Entries.empty(), Origin.file(""));
        return module.declare(nothing, Secret::digest, NODE, false).resources().toString();
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
