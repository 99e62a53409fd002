package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InventoryImportTest {

    @TempDir
    Path folder;

    private InventoryImport of(String inventory) throws IOException {
        return InventoryImport.of(Files.writeString(folder.resolve("hosts"), inventory));
    }

    @Test
    void inventoryBecomesAWorkspace() throws IOException {
        ImportedInventory result = of("[web]\na port=81\nb\n[prod]\na\n[all:vars]\nansible_user=ops\n")
                .withLabel("env", List.of("prod"))
                .into(folder);

        Node node = Suil.resolve(folder, Run.node("a")).nodes().get(0);
        assertThat(result.roles()).isEqualTo(Map.of("web", 2));
        assertThat(node.labels()).containsEntry("env", "prod");
        assertThat(node.get("vars.port", int.class)).isEqualTo(81);
        assertThat(folder.resolve("data/common.yaml")).content().contains("\n  workspace: ", "\n  ssh_user: ops\n");
    }

    @Test
    void existingFileStopsTheWholeImport() throws IOException {
        of("[web]\na\n").into(folder);

        assertThatThrownBy(() -> of("[web]\na\nb\n").into(folder)).hasMessageContaining("already exist");
        assertThat(Suil.open(folder).nodeNames()).containsExactly("a");
    }

    @Test
    void badInputWritesNothing() {
        assertThatThrownBy(() -> of("").into(folder)).hasMessageContaining("has no hosts");
        assertThatThrownBy(() -> of("a").withLabel("env", List.of())).hasMessageContaining("at least one group");
        assertThatThrownBy(() -> of("a").withVaultPasswords(List.of("x")).into(folder))
                .hasMessageContaining("no public key");
        assertThat(folder.resolve("data")).doesNotExist();
    }
}
