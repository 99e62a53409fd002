package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace.Checked;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code validate} checks the modules of a fresh clone, which knows the OS of no node. */
final class AssumedSystemsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resources: [{file: /a, content: "{{ v.x.y }}"}]                       | debian/12 | on debian/12, which suil assumes
            resources: [{file: "{{ v }}", content: a}]                            | debian/12 | absolute
            resources: [{file: /a, content: a}, {file: /a, content: "{{ v }}"}]   | debian/12 | /a
            resources: [{file: /a, content: "{{ v }}"}]                           | debian/12 |
            resources: [{file: /a, content: "{{ v }}"}]                           | redhat/9  |
            resources: [{file: /a, content: "{{ v }}"}]                           | debian/13 |
            {supports: [redhat], resources: [{file: /a, content: "{{ v }}"}]}     | redhat/9  |
            {supports: [redhat], resources: [{file: /a, content: "{{ v.x.y }}"}]} | redhat/9  | redhat/9
            """)
    void moduleIsDeclaredOnTheSystemThatItIsMadeFor(String module, String system, String error) {
        Checked checked = Suil.open(workspace(module, system)).check();

        if (error == null) {
            assertThat(checked.problems()).isEmpty();
            assertThat(checked.unchecked()).singleElement().asString().contains("Assumed " + system + " for 1 node");
        } else {
            assertThat(checked.problems()).asString().contains("modules/m/module.yaml", error);
        }
        assertThat(checked.warnings()).isEmpty();
    }

    private Path workspace(String module, String system) {
        return new WorkspaceFolder(folder)
                .file("data/common.yaml", "{}")
                .file("data/nodes/a.yaml", "role: web")
                .file("data/roles/web.yaml", "modules: [m]")
                .file("modules/m/module.yaml", module)
                .file("modules/m/data/os/" + system + ".yaml", "m: {v: text}")
                .root();
    }
}
