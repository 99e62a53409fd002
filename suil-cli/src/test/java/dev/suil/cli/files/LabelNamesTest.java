package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.validate.mistakes.LikelyMistakes;
import dev.suil.internal.workspace.EarlierFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code validate}, {@code config}, runs and pruning agree about a misspelt name of a label. */
final class LabelNamesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            layer      | environment |                   | enviroment: prod       | enviroment
            layer      | enviroment  |                   | environment: prod      | environment
            layer      | env         |                   | environment: prod      | environment
            layer      | site        | site: test        | Site: prod             | Site
            layer      | site        | Site: prod        |                        | Site
            layer      | site        |                   |                        |
            layer      | site        |                   | owner: prod            |
            layer      | dc          | dc: test          | dr: prod               |
            phase      | stage       |                   | stgae: prod            | stgae
            phase      | stgae       |                   | stage: test            | stage
            phase      | rack1       |                   | rack2: prod            |
            expression | stgae       |                   | stage: prod            | stage
            lookup     | cluster     |                   | clustr: prod           | clustr
            lookup     | cluster     |                   | cluster: prod          |
            comparison | enviroment  |                   | environment: test      | environment
            comparison | site        |                   | size: large            |
            get        | backup      |                   | bakup: yes             | bakup
            in         | backup      |                   | bakup: yes             | bakup
            in         | site        |                   | size: large            |
            truth      | backup      |                   | bakup: yes             | bakup
            truth      | db          |                   | lb: yes                |
            truth      | site        |                   | size: large            |
            truth      | group       |                   | group: a, groups: [b]  |
            """)
    void allCommandsAgree(String reader, String label, String ofRole, String ofNode, String misspelt) {
        SmallSite site = reading(reader, label)
                .with("data/roles/web.yaml", "modules: [m]\nlabels: {" + Objects.toString(ofRole, "") + "}\n")
                .with("data/nodes/a.yaml", "role: web\nlabels: {" + Objects.toString(ofNode, "") + "}\n");
        OpenWorkspace workspace =
                Suil.open(site.root(), WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
        Directory run = workspace.resolveProvisionally(Run.all());
        Declarer declarer =
                new Declarer(new ModuleLoader(WorkspaceFacade.layered(workspace)).loadAll(List.of("m")), Set.of());

        boolean slip = misspelt != null;
        for (Object output : List.of(
                slip ? site.refused("validate") : site.run("validate"),
                site.run("config --node a"),
                slip
                        ? catchThrowableOfType(SuilException.class, () -> RunChecks.forApply(run, declarer))
                                .problems()
                        : RunChecks.forApply(run, declarer).warnings())) {
            if (misspelt == null) {
                assertThat(output.toString()).doesNotContain("is named");
            } else {
                assertThat(output.toString())
                        .containsOnlyOnce("is named '" + misspelt + "'")
                        .contains("rename the label to '" + label + "'");
            }
        }
        boolean hides = slip && !reader.matches("phase|expression");
        assertThat(new LikelyMistakes(run, declarer, run.node("a").orElseThrow())
                        .hiding("m", EarlierFiles.UNKNOWN)
                        .isPresent())
                .isEqualTo(hides);
    }

    private SmallSite reading(String reader, String label) {
        SmallSite site = SmallSite.in(folder);
        String comparison = "node.labels." + label + " == 'prod'";
        String phases = "phases: [{name: first, when: WHEN}, {name: rest}]\n";
        String module = "resources:\n  - file: /etc/m\n    when: ";
        return switch (reader) {
            case "layer" ->
                site.with("data/by/prod.yaml", "m: {}\n")
                        .with(
                                "data/common.yaml",
                                "hierarchy: ['by/{label." + label
                                        + "}.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']\n");
            case "phase" -> site.with("data/common.yaml", phases.replace("WHEN", "{label." + label + ": prod}"));
            case "expression" -> site.with("data/common.yaml", phases.replace("WHEN", comparison));
            case "lookup" ->
                site.with("data/nodes/b.yaml", "role: web\nlabels: {" + label + ": prod}\n")
                        .with(
                                "data/modules/m.yaml",
                                "m: {ip: x, peers: !LOOKUP {field: m.ip, optional: yes, labels: {" + label
                                        + ": prod}}}\n");
            case "comparison" ->
                site.with("modules/m/module.yaml", module + comparison.replace(" ==", " | default('') =="));
            case "get" -> site.with("modules/m/module.yaml", module + "node.labels.get('" + label + "')");
            case "in" -> site.with("modules/m/module.yaml", module + "('" + label + "' in node.labels)");
            default -> site.with("modules/m/module.yaml", module + "node.labels." + label + " | default(false)");
        };
    }
}
