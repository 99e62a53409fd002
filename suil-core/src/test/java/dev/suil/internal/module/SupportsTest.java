package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a module says on a system that it lists, and on one that it does not. */
class SupportsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [debian]                                  | debian ubuntu 24.04 | nothing
            ubuntu/24.04                              | debian ubuntu 24.04 | nothing
            [ubuntu/24.04]                            | debian - 24.04      | nothing
            [redhat/9]                                | redhat rocky 9.4    | nothing
            [debian/12]                               | debian raspbian 12  | nothing
            [debian/12]                               | debian debian 14    | warning
            [ubuntu]                                  | debian debian 12    | warning
            [ubuntu/22.04]                            | debian pop 22.04    | warning
            [debian/12]                               | redhat rocky 9.4    | error
            {systems: [debian], others: warning}      | redhat rocky 9.4    | warning
            {systems: [debian/12], needs: [version]}  | debian debian 12    | nothing
            {systems: [debian/12], needs: [version]}  | debian debian 14    | error
            {systems: [debian/12], needs: [port]}     | debian debian 14    | warning
            """)
    void systemThatIsNotListedGetsOneMessage(String supports, String os, String wanted) {
        own("own", "supports: " + supports + "\nresources: [{file: /etc/x, content: x}]\n");

        OpenWorkspace.Checked checked = check(os, "modules: [own]\nown: {port: 1}\n");

        assertThat(checked.problems()).hasSize(wanted.equals("error") ? 1 : 0);
        assertThat(unsupported(checked.warnings())).hasSize(wanted.equals("warning") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            []                                  | at least one system
            [Debian 12]                         | 'Debian 12' is not a valid system
            [{debian: 12}]                      | a name or a list of names
            {others: warning}                   | at least one system
            {system: [debian]}                  | system
            {systems: [debian], others: ignore} | 'error' or 'warning'
            """, quoteCharacter = '"')
    void invalidValueIsReportedAtItsLine(String supports, String message) {
        own("own", "resources: []\nsupports: " + supports + "\n");

        assertThat(check("debian debian 12", "modules: [own]\n").problems())
                .singleElement()
                .asString()
                .contains("modules/own/module.yaml:2:", message);
    }

    @Test
    void optionalModuleIsLeftOutUnlessTheNodeListsIt() {
        own("all", "supports: {systems: [debian, redhat], optional: [apt]}\nresources: []\n");
        own("apt", "supports: [debian]\nresources: [{package: 'not a name'}]\n");
        new Workspace(folder).file("modules/all/requires.yaml", "[apt]\n");

        OpenWorkspace.Checked required = check("redhat rocky 9.4", "modules: [all]\n");
        OpenWorkspace.Checked listed = check("redhat rocky 9.4", "modules: [all, apt]\n");

        assertThat(required.problems()).isEmpty();
        assertThat(unsupported(required.warnings())).singleElement().asString().contains("all leaves out apt");
        assertThat(listed.problems()).singleElement().asString().contains("apt cannot work on rocky/9.4");
    }

    @Test
    void readyModulesShareOneWarningOnADerivative() {
        ready("base");

        OpenWorkspace.Checked checked = check("debian linuxmint 22", "modules: [base]\n");

        assertThat(checked.problems()).isEmpty();
        assertThat(unsupported(checked.warnings())).isNotEmpty().hasSizeLessThan(4);
        assertThat(checked.warnings().toString()).contains("fail2ban, upgrades", "may not work on linuxmint/22");
    }

    @Test
    void postgresqlNeedsItsVersionOnlyOnAnUnknownRelease() {
        ready("postgresql");

        assertThat(check("debian ubuntu 24.04", "modules: [postgresql]\n").problems())
                .isEmpty();
        assertThat(check("debian debian 14", "modules: [postgresql]\n").problems())
                .singleElement()
                .extracting(Problem::hint)
                .isEqualTo("set postgresql.version");
        assertThat(check("debian debian 14", "modules: [postgresql]\npostgresql: {version: 18}\n")
                        .problems())
                .isEmpty();
    }

    @Test
    void everyReadyModuleListsItsSystems() throws IOException {
        ReadyModulesTest.modules().forEach(name -> {
            ready(name);
            LoadedModule module = new ModuleLoader(WorkspaceFacade.layered(
                            Suil.open(folder, WorkspaceOptions.defaults().withCache(folder.resolve("cache")))))
                    .load(name)
                    .orElseThrow();
            assertThat(module.supports().systems()).as(name).contains("debian/13", "ubuntu/24.04");
        });
    }

    private static List<Problem> unsupported(List<Problem> problems) {
        return problems.stream()
                .filter(problem -> problem.message().contains("; supported: "))
                .toList();
    }

    private void own(String name, String yaml) {
        new Workspace(folder).file("modules/" + name + "/module.yaml", yaml);
    }

    private void ready(String name) {
        new Workspace(folder)
                .file("data/common.yaml", "")
                .file("modules.yaml", "modules: {" + name + ": {builtin: true}}\n");
    }

    /** @param os family, distribution or {@code -}, and release */
    private OpenWorkspace.Checked check(String os, String role) {
        String[] part = os.split(" ");
        new Workspace(folder)
                .file("data/common.yaml", "lookups: workspace\n")
                .file("data/roles/r.yaml", role)
                .file("data/nodes/n.yaml", "role: r\n")
                .file(
                        "facts/n/suil.yaml",
                        "family: " + part[0] + "\nrelease: '" + part[2] + "'\n"
                                + (part[1].equals("-") ? "" : "distribution: " + part[1] + "\n"));
        return Suil.open(folder, WorkspaceOptions.defaults().withCache(folder.resolve("cache")))
                .check();
    }
}
