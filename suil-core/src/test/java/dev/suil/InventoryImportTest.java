package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.open.WorkspaceFacade;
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
        ImportedInventory result = of("[web]\na port=81\nb\n[prod]\na\n")
                .withLabel("env", List.of("prod"))
                .into(folder);

        Node node = Suil.resolve(folder, Run.node("a")).nodes().get(0);
        assertThat(result.roles()).isEqualTo(Map.of("web", 2));
        assertThat(node.labels()).containsEntry("env", "prod");
        assertThat(node.get("vars.port", int.class)).isEqualTo(81);
    }

    @Test
    void existingFileStopsTheWholeImport() throws IOException {
        of("[web]\na\n").into(folder);

        assertThatThrownBy(() -> of("[web]\na\nb\n").into(folder)).hasMessageContaining("already exist");
        assertThat(WorkspaceFacade.layered(Suil.open(folder)).nodeNames()).containsExactly("a");
    }

    @Test
    void oversizeInputsAreRefusedWithTheirFileAndLimit() throws IOException {
        assertThatThrownBy(() -> of(nested(5000)).into(folder)).hasMessageContainingAll("hosts:", "2000 levels");
        assertThatThrownBy(() -> of("a x=" + "[".repeat(20_000)).into(folder))
                .hasMessageContainingAll("hosts:1", "200 levels");
        Path large = Files.createDirectory(folder.resolve("group_vars")).resolve("all.yml");
        Files.write(large, new byte[17 << 20]);
        assertThatThrownBy(() -> of("a").into(folder)).hasMessageContainingAll("group_vars/all.yml", "16 MiB");
    }

    @Test
    void iniInventoryMayBeLargerThanAYamlFile() throws IOException {
        of(("# " + "-".repeat(1021) + "\n").repeat(17 << 10) + "a\n").into(folder);

        assertThat(WorkspaceFacade.layered(Suil.open(folder)).nodeNames()).containsExactly("a");
    }

    @Test
    void deeperGroupWinsWhateverTheOrderOfTheFile() throws IOException {
        of(nested(1200) + "[g1200:vars]\nport=1\n[g7:vars]\nport=2\nlist=[[[1]], [2]]\n")
                .into(folder);

        assertThat(Suil.resolve(folder, Run.node("a")).nodes().get(0).get("vars.port", int.class))
                .isEqualTo(2);
    }

    private static String nested(int levels) {
        StringBuilder text = new StringBuilder("[g0]\na\n");
        for (int i = 0; i < levels; i++) {
            text.append("[g%d:children]\ng%d\n".formatted(i + 1, i));
        }
        return text.toString();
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
