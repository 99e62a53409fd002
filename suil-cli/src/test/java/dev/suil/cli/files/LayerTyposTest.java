package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.validate.mistakes.LikelyMistakes;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code validate}, a run and pruning give one answer about a layer that a node almost reads. */
final class LayerTyposTest {
    @TempDir
    Path folder;

    /** Which of them are errors is the subject of {@code SlipsTest}. */
    static List<Problem> findings(OpenWorkspace workspace) {
        Checked checked = workspace.check();
        return Stream.concat(checked.problems().stream(), checked.warnings().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            site/dc-berln      | dc: berlin       |                  | has 'berlin', not 'berln'
            site/dc_berlin     | dc: berlin       |                  | move it to data/site/dc-berlin.yaml
            sites/dc-berlin    | dc: berlin       |                  | move it to data/site/dc-berlin.yaml
            env/prod           | env: production  |                  | did you mean 'production'
            env/production     | env: prod        |                  | did you mean 'prod'
            os/debain/12       |                  |                  | did you mean 'debian'
            defualts           |                  |                  | move it to data/defaults.yaml
            groups/backup      | groups: [bakup]  | groups: [backup] | has 'bakup', not 'backup'
            groups/mail        | groups: [mial]   | groups: [mail]   | has 'mial', not 'mail'
            env/staging        | env: stagin      | env: staging     | data/nodes/a.yaml:2
            env/dc1            | env: dc2         | env: dc1         |
            env/prod           | env: prod2       | env: prod        |
            env/eu-west        | env: us-west     | env: eu-west     |
            env/zone-a         | env: zone-b      | env: zone-a      |
            env/racka          | env: rackb       | env: racka       |
            env/northeast      | env: southeast   | env: northeast   |
            env/devops         | env: dev         | env: devops      |
            groups/users       | groups: [user, users] |             |
            os/redhat/9        |                  |                  |
            os/void/1          |                  |                  |
            web-eu-west.both   | env: eu-west     |                  |
            """)
    void allThreeAgree(String layer, String own, String others, String says) {
        String path = "data/" + layer + ".yaml";
        SmallSite site = SmallSite.in(folder)
                .with("data/common.yaml", """
                        hierarchy: [defaults.yaml, 'os/{family}/{release}.yaml', 'site/dc-{label.dc}.yaml', 'env/{label.env}.yaml',
                          'groups/{label.groups}.yaml', '{role}-{label.env}.both.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']
                        """)
                .with("data/roles/mail.yaml", "modules: [m]\n")
                .with("data/nodes/a.yaml", "role: web\nlabels: {" + Objects.toString(own, "") + "}\n")
                .with("data/nodes/b.yaml", "role: mail\nlabels: {" + Objects.toString(others, "") + "}\n")
                .with(path, "m: {x: 1}\n");
        OpenWorkspace workspace =
                Suil.open(site.root(), WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
        Directory run = Suil.preview(workspace, Run.node("a"));

        for (List<Problem> warnings : List.of(findings(workspace), run.warnings())) {
            assertThat(warnings)
                    .filteredOn(warning -> warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE)
                    .hasSize(says == null ? 0 : 1)
                    .allSatisfy(warning -> assertThat(warning + " " + warning.other())
                            .startsWith(path)
                            .contains(says));
        }
        LikelyMistakes mistakes = new LikelyMistakes(
                run, new Declarer(Map.of(), Set.of()), run.node("a").orElseThrow());
        assertThat(mistakes.hiding("m", EarlierFiles.UNKNOWN).isPresent()).isEqualTo(says != null);
        assertThat(mistakes.hiding("unrelated", EarlierFiles.UNKNOWN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            evn: prod              | evn
            Env: prod              | Env
            environment: prod      | environment
            group: [eu, backup]    | group
            cd: prod               | cd
            evn: other             |
            evn: prod, env: test   |
            tier: prod             |
            envs: prod             |
            """)
    void misspeltNameOfALabel(String labels, String misspelt) {
        SmallSite site = SmallSite.in(folder)
                .with("data/common.yaml", """
                        hierarchy: ['env/{label.env}.yaml', 'envs/{label.envs}.yaml', 'dc/{label.dc}.yaml',
                          'groups/{label.groups}.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']
                        """)
                .with("data/nodes/a.yaml", "role: web\nlabels: {" + labels + "}\n")
                .with("data/nodes/b.yaml", "role: web\nlabels: {env: prod, dc: prod, groups: [backup]}\n");
        List.of("env/prod", "dc/prod", "groups/backup")
                .forEach(layer -> site.with("data/" + layer + ".yaml", "m: {x: 1}\n"));
        OpenWorkspace workspace =
                Suil.open(site.root(), WorkspaceOptions.defaults().withCache(folder.resolve("cache")));

        for (List<Problem> warnings : List.of(
                findings(workspace), Suil.preview(workspace, Run.node("a")).warnings())) {
            assertThat(warnings)
                    .filteredOn(warning -> warning.code() == ProblemCode.WORKSPACE_UNUSED_FILE)
                    .hasSize(misspelt == null ? 0 : 1)
                    .allSatisfy(warning -> assertThat(warning + " " + warning.other())
                            .contains("is named '" + misspelt + "'", "data/nodes/a.yaml:2"));
        }
    }
}
