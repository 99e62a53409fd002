package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses three nodes with one address each. A file on web-1 lists all three addresses. */
final class NarrowingTest {

    private static final Map<String, Set<String>> ALL = Map.of("hosts.all", Set.of("db-1", "web-1", "web-2"));

    @TempDir
    Path folder;

    @BeforeEach
    void layOut() {
        file("data/common.yaml", "deployment: {}\n");
        file("data/modules/hosts.yaml", "hosts: {all: !LOOKUP {field: hosts.ip}}\n");
        file("data/roles/web.yaml", "modules: [hosts]\n");
        file("data/roles/db.yaml", "modules: [hosts]\n");
        file("data/nodes/web-1.yaml", "{role: web, hosts: {ip: 10.0.0.1}}\n");
        file("data/nodes/web-2.yaml", "{role: web, hosts: {ip: 10.0.0.2}}\n");
        file("data/nodes/db-1.yaml", "{role: db, hosts: {ip: 10.0.0.3}}\n");
    }

    @Test
    void narrowerLookupScopeThatDropsValuesIsReported() {
        Problem problem = narrowed(Run.role("web")).get(0);

        assertThat(problem.code()).isEqualTo(ProblemCode.LOOKUP_NARROWED);
        assertThat(problem.node()).isEqualTo("web-1");
        assertThat(problem).hasToString("""
                data/modules/hosts.yaml:1:14: node web-1: hosts.all: the host would lose the values of db-1, which this run does not \
                search [lookup.narrowed]
                  to keep them, add --scope workspace; to apply without those values, add --scope run""");
        assertThat(narrowed(Run.node("web-1")).get(0).message()).contains("db-1, web-2");
    }

    @Test
    void limitDoesNotNarrowLookups() {
        assertThat(narrowed(Run.all().limit("web-1"))).isEmpty();
    }

    @Test
    void eitherExplicitScopeIsAccepted() {
        assertThat(narrowed(Run.node("web-1").scope(Run.Scope.WORKSPACE))).isEmpty();
        assertThat(narrowed(Run.node("web-1").scope(Run.Scope.RUN))).isEmpty();
    }

    @Test
    void aValueThatTheHostNeverHadIsNotLost() {
        assertThat(narrowed(Run.node("web-1"), Map.of())).isEmpty();
        assertThat(narrowed(Run.node("web-1"), Map.of("hosts.all", Set.of("web-1"))))
                .isEmpty();
        assertThat(narrowed(Run.node("web-1"), Map.of("hosts.others", Set.of("db-1"))))
                .isEmpty();
    }

    @Test
    void nodesThatNoLongerSupplyAValueAreIgnored() {
        file("data/nodes/db-1.yaml", "role: db\n");
        assertThat(narrowed(Run.role("web"))).isEmpty();

        file("data/modules/hosts.yaml", "hosts: {all: !LOOKUP {field: hosts.ip, role: web}}\n");
        file("data/nodes/db-1.yaml", "{role: db, hosts: {ip: 10.0.0.3}}\n");
        assertThat(narrowed(Run.role("web"))).isEmpty();
    }

    @Test
    void nodesRemovedFromTheWorkspaceAreIgnored() {
        assertThat(narrowed(Run.all(), Map.of("hosts.all", Set.of("gone", "web-1"))))
                .isEmpty();
    }

    @Test
    void aNodeWhoseFileCannotBeReadMayStillHaveAValue() {
        file("data/nodes/db-1.yaml", "role: [\n");
        assertThat(narrowed(Run.node("web-1")).get(0).message()).contains("db-1, web-2");
    }

    @Test
    void osLayerValueIsReportedAsLostWhileTheOsIsUnknown() {
        file("data/nodes/db-1.yaml", "role: db\n");
        file("data/os/debian/12.yaml", "hosts: {ip: 10.0.0.9}\n");

        Problem problem = narrowed(Run.node("web-1").limit("*"), ALL, "lookups: workspace\n")
                .get(0);

        assertThat(problem.message()).isEqualTo("the host would lose the values of db-1, whose OS is unknown");
        assertThat(problem.hint()).startsWith("run 'suil facts' first");
    }

    @Test
    void lookupsInOneListAreCheckedTogether() {
        file("data/modules/hosts.yaml", """
                hosts:
                  all:
                    - !LOOKUP {field: hosts.ip, role: db}
                    - !LOOKUP {field: hosts.ip, role: web}
                """);
        assertThat(narrowed(Run.all())).isEmpty();
        assertThat(narrowed(Run.role("web").set("hosts.all=!replace [!LOOKUP {field: hosts.ip}]")))
                .hasSize(1);
    }

    private List<Problem> narrowed(Run run) {
        return narrowed(run, ALL);
    }

    private List<Problem> narrowed(Run run, Map<String, Set<String>> before, String common) {
        file("data/common.yaml", common);
        return narrowed(run, before);
    }

    private List<Problem> narrowed(Run run, Map<String, Set<String>> before) {
        Directory directory = Suil.resolve(folder, run);
        return ResolvedRun.of(directory).narrowed(directory.node("web-1").orElseThrow(), before);
    }

    private void file(String path, String text) {
        WorkspaceFolder unused = new WorkspaceFolder(folder).file(path, text);
    }
}
