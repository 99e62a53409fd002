package dev.suil.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.diff.NodeResources;
import dev.suil.diff.PossibleResources;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.ssh.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link WorkspaceOptions#withOs} changes the OS for everything that computes, and for nothing that reaches a host. */
final class PretendedOsTest {

    private static final OsFacts TRIXIE = OsFacts.of("debian", "13");
    private static final String BOOKWORM =
            "{family: debian, release: '12', distribution: debian, codename: bookworm, arch: aarch64}";

    @TempDir
    Path folder;

    @BeforeEach
    void twoKnownNodesAndANewOne() throws IOException {
        write(
                "data/common.yaml",
                "hierarchy: ['modules/{module}.yaml', 'os/{family}/{release}.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']");
        write("data/roles/web.yaml", "modules: [app]");
        write("data/modules/app.yaml", "app: {mode: '0644'}");
        write("data/os/debian/13.yaml", "app: {mode: '0666'}");
        write("modules/app/module.yaml", """
                resources:
                  - {file: /etc/app, content: x, mode: '{{ mode }}'}
                  - {file: /etc/release, content: '{{ os.codename }}'}
                """);
        for (String node : List.of("web-1", "web-2", "db-1")) {
            write("data/nodes/" + node + ".yaml", "role: web");
        }
        write("facts/web-1/suil.yaml", BOOKWORM);
        write("facts/db-1/suil.yaml", BOOKWORM);
    }

    @Test
    void factoryFillsInWhatAHostReports() {
        assertThat(TRIXIE).isEqualTo(new OsFacts("debian", "13", "debian", "trixie", "x86_64"));
        assertThat(OsFacts.of("ubuntu", "24.04"))
                .isEqualTo(new OsFacts("debian", "24.04", "ubuntu", "noble", "x86_64"));
        assertThat(OsFacts.of("rocky", "9.4")).isEqualTo(new OsFacts("redhat", "9.4", "rocky", null, "x86_64"));
        assertThatIllegalArgumentException().isThrownBy(() -> OsFacts.of("debain", "13"));
        assertThatIllegalArgumentException().isThrownBy(() -> OsFacts.of("debian", "trixie"));
    }

    @Test
    void itWinsOverTheSavedOsButKeepsTheArchitecture() {
        OpenWorkspace moved = moved("web-*");

        assertThat(moved.resolve(Run.all()).nodes())
                .map(node -> node.name() + " " + node.get("app.mode", String.class) + " "
                        + node.osValues().get("arch"))
                .containsExactly("db-1 0644 aarch64", "web-1 0666 aarch64", "web-2 0666 x86_64");
        assertThat(PossibleResources.of(moved, Run.node("web-1"), null).get(0).items())
                .map(item -> item.fields().get("mode"))
                .asString()
                .contains("666");
        assertThat(NodeResources.of(moved, Run.node("web-1"), OsFacts.of("debian", "12"))
                        .get(0)
                        .resources()
                        .get("app"))
                .map(item -> item.fields().get("mode"))
                .asString()
                .contains("666");
        assertThat(moved.check().problems()).isEmpty();
        assertThat(moved.check().unchecked()).isEmpty();
    }

    @Test
    void lastPatternWins() {
        WorkspaceOptions options =
                WorkspaceOptions.defaults().withOs("*", TRIXIE).withOs("db-1", OsFacts.of("debian", "11"));

        assertThat(Suil.open(folder, options).resolve(Run.all()).nodes())
                .map(node -> node.osValues().get("release"))
                .containsExactly("11", "13", "13");
    }

    @Test
    void diffShowsWhatTheMoveChanges() {
        String text = Report.of(WorkspaceDiff.of(Suil.open(folder), moved("web-*")), "move")
                .text();

        assertThat(text)
                .contains("web-1", "web-2", "debian 12 -> debian 13", "0666", "-bookworm", "+trixie")
                .doesNotContain("db-1");
        assertThat(Report.of(WorkspaceDiff.of(moved("web-*"), Suil.open(folder)), "back")
                        .text())
                .contains("+bookworm");
        assertThat(WorkspaceDiff.of(moved("web-*"), moved("web-*")).differences())
                .isEmpty();
    }

    @Test
    void unknownNodesAreErrors() {
        OpenWorkspace wrong = moved("wbe-*");

        assertThat(wrong.check().problems()).asString().contains("wbe-*");
        assertThatThrownBy(() -> wrong.resolve(Run.node("db-1"))).hasMessageContaining("wbe-*");
        assertThatThrownBy(() -> PossibleResources.of(wrong, Run.all(), null)).hasMessageContaining("wbe-*");
        assertThatThrownBy(() -> WorkspaceDiff.of(Suil.open(folder), wrong)).hasMessageContaining("wbe-*");
        assertThatThrownBy(() -> Suil.open(folder).resolve(Run.all(), Map.of("wbe-1", TRIXIE)))
                .hasMessageContainingAll("wbe-1", "web-1");
        assertThat(Suil.open(folder)
                        .resolve(Run.node("db-1"), Map.of("web-1", TRIXIE))
                        .nodes())
                .hasSize(1);
    }

    @Test
    void realHostsAreRefused() {
        OpenWorkspace moved = moved("web-1");

        assertThatThrownBy(() -> SuilRun.of(moved, Run.node("db-1"), RunSettings.defaults()))
                .hasMessageContaining("withOs");
        assertThatThrownBy(() -> moved.plan(Run.all(), "web-1", script -> fail("ran a script"), List.of()))
                .hasMessageContaining("withOs");
    }

    private OpenWorkspace moved(String pattern) {
        return Suil.open(folder, WorkspaceOptions.defaults().withOs(pattern, TRIXIE));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
