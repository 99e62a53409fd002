package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.data.KeyPath;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which layers a node has: those of its labels, and those of its major release. */
class LayersOfNodesTest {

    private static final OsFacts ROCKY = new OsFacts("redhat", "10.0", "rocky", "", "x86_64");

    @TempDir
    Path folder;

    private WorkspaceFolder workspace;

    @BeforeEach
    void layOut() {
        workspace = new WorkspaceFolder(folder)
                .file("data/roles/web.yaml", "modules: [app]\n")
                .file("data/nodes/a.yaml", "role: web\nlabels: {groups: [saved, eu, saved]}\nmodules: [own]\n")
                .file("data/nodes/b.yaml", "role: web\nlabels: {groups: eu}\n")
                .file("data/groups/saved.yaml", "modules: [backup]\napp: {from: [saved]}\n")
                .file("data/groups/eu.yaml", "app: {from: [eu]}\n");
        hierarchy("groups/{label.groups}.yaml", "");
    }

    @Test
    void eachValueHasALayerInOrder() {
        assertThat(from("a")).containsExactly("saved", "eu");
        assertThat(from("b")).containsExactly("eu");
        assertThat(node("a").labelValues()).isEqualTo(Map.of("groups", List.of("saved", "eu")));
        assertThat(node("a").labels()).isEqualTo(Map.of("groups", "saved,eu"));
    }

    @Test
    void modulesOfLabelsComeAfterTheRolesAndBeforeTheNodes() {
        assertThat(node("a").moduleNames()).containsExactly("app", "backup", "own");
        assertThat(node("b").moduleNames()).containsExactly("app");
        assertThat(WorkspaceFacade.layered(Suil.open(folder)).modules())
                .extracting(module -> module.name())
                .contains("backup");
    }

    @Test
    void layerWithOtherPlaceholdersCannotListModules() {
        hierarchy("{label.groups}/{role}.yaml", "");
        workspace.file("data/eu/web.yaml", "modules: [backup]\n");

        assertThat(problems()).extracting(Problem::code).containsExactly(ProblemCode.WORKSPACE_UNKNOWN_KEY);
    }

    @Test
    void patternWithTwoListsIsReadForEachPair() {
        hierarchy("{label.x}/{label.y}-{label.x}.yaml", "");
        workspace.file("data/nodes/a.yaml", "role: web\nlabels: {x: [p, q], y: [s, t]}\n");
        for (String file : List.of("p/s-p", "p/t-p", "q/s-q", "q/t-q", "p/s-q")) {
            workspace.file("data/" + file + ".yaml", "app: {from: [" + file + "]}\n");
        }

        assertThat(from("a")).containsExactly("p/s-p", "p/t-p", "q/s-q", "q/t-q");
    }

    @ParameterizedTest
    @CsvSource({"[eu], eu", "!append [eu], saved eu", "[], ''"})
    void labelOfTheNodeWinsUnlessItAppends(String label, String expected) {
        workspace
                .file("data/roles/web.yaml", "modules: [app]\nlabels: {groups: [saved]}\n")
                .file("data/nodes/b.yaml", "role: web\nlabels: {groups: " + label + "}\n");

        assertThat(String.join(" ", from("b"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[eu]]", "[{a: b}]", "[eu, null]", "[eu, ../roles/web]", "!REF '{node}'", "!delete "})
    void invalidValueIsReported(String label) {
        workspace.file("data/nodes/b.yaml", "role: web\nlabels: {groups: " + label + "}\n");

        assertThat(problems()).extracting(Problem::path).contains(KeyPath.of("labels", "groups"));
    }

    @Test
    void limitAndPhaseMatchAnyValue() {
        hierarchy("groups/{label.groups}.yaml", "phases: [{name: first, when: {label.groups: saved}}, {name: rest}]");

        assertThat(Suil.open(folder).resolve(Run.all().limit("label.groups=eu")).nodes())
                .extracting(Node::name, Node::phase)
                .containsExactly(tuple("a", "first"), tuple("b", "rest"));
    }

    @Test
    void fileThatTwoPatternsNameIsMergedOnce() {
        hierarchy("groups/{label.groups}.yaml', 'groups/saved.yml', 'groups/eu.yaml", "");

        assertThat(from("b")).containsExactly("eu");
    }

    @Test
    void majorReleaseIsUsedOnlyWithoutAFileForTheRelease() {
        hierarchy("os/{release}.yaml", "");
        workspace
                .file("data/os/10.yaml", "app: {from: [major]}\n")
                .file("modules/app/data/os/redhat/10.yaml", "app: {from: [module]}\n");
        assertThat(from("b")).containsExactly("module", "major");

        hierarchy("os/{major}.yaml', 'os/{release}.yaml", "");
        assertThat(from("b")).containsExactly("module", "major");

        hierarchy("os/{release}.yaml", "");
        workspace.file("data/os/10.0.yaml", "app: {from: [exact]}\n");
        assertThat(from("b")).containsExactly("module", "exact");
    }

    private void hierarchy(String pattern, String more) {
        workspace.file(
                "data/common.yaml",
                "hierarchy: ['roles/{role}.yaml', '" + pattern + "', 'nodes/{node}.yaml']\n" + more + "\n");
    }

    private Node node(String name) {
        return Suil.open(folder)
                .resolve(Run.all(), Map.of(name, ROCKY))
                .node(name)
                .orElseThrow();
    }

    private List<String> from(String node) {
        return node(node).list("app.from", String.class);
    }

    private List<Problem> problems() {
        return catchThrowableOfType(SuilException.class, () -> Suil.open(folder).resolve(Run.all()))
                .problems();
    }
}
