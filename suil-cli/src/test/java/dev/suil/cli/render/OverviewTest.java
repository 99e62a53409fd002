package dev.suil.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OverviewTest {

    private final List<RunEvent> events = new ArrayList<>();

    @Test
    void risksComeFirstAndNodesWithTheSameChangesShareRows() {
        for (String node : List.of("web-02", "web-01", "db-01")) {
            plan(node, "base", "package", "vim", "installed", false);
            plan(node, "base", "user", "bob", "absent", false);
            if (node.startsWith("web")) {
                plan(node, "nginx", "file", "/etc/nginx/nginx.conf", "file", false);
                plan(node, "nginx", "service", "nginx", "true", true);
                events.add(new RunEvent.HandlerPlanned(node, "nginx", "reload nginx", false));
            }
            end(node, NodeResult.WOULD_CHANGE);
        }
        events.add(new RunEvent.RiskPlanned("db-01", "base", "deletes /home/bob"));
        end("idle-01", NodeResult.UNCHANGED);
        fail("lost-01", "cannot connect\nsecond line");

        assertThat(text(true)).isEqualTo("""

                RISK on db-01
                  base   deletes /home/bob
                FAILED on lost-01
                  cannot connect
                Would change on db-01, web-01, web-02
                  base   remove user bob; package vim
                Would change on web-01, web-02
                  nginx  file /etc/nginx/nginx.conf; handler reload nginx; 1 step if needed

                """);
    }

    @Test
    void applyShowsOnlyWhatWasDone() {
        plan("a", "web", "service", "needed", "true", true);
        plan("a", "web", "service", "skipped", "true", true);
        events.add(new RunEvent.HandlerPlanned("a", "web", "left pending", false));
        events.add(new RunEvent.OperationEnded("a", "web", "service needed", "start", 0, "", Duration.ZERO));
        end("a", NodeResult.CHANGED);
        plan("b", "web", "file", "/never", "file", false);
        events.add(new RunEvent.OperationEnded("b", "web", "file /never", "write", 1, "disk full", Duration.ZERO));
        fail("b", "file /never (module.yaml:3): 'write' failed with status 1: disk full");

        assertThat(text(false))
                .isEqualTo("\nFAILED on b\n  web: disk full (file /never)\nChanged on a\n  web  service needed\n\n");
    }

    @Test
    void removalsAreNamedAsWhatTheyAre() {
        plan("a", "old", "leftover", "package bind9", "absent", false);
        plan("a", "old", "leftover", "user temp", "closed", false);
        events.add(new RunEvent.LeftoverFound(
                "a", new PlannedLeftover("old", "user temp", true, PlannedLeftover.PRUNED, "its home stays")));
        List<ShownChange> purge = List.of(new ShownChange("others", "rule", "absent", null, false));
        events.add(new RunEvent.ResourcePlanned(
                "a", "web", new ResourceId("directory", "/rules"), null, purge, List.of(), false));
        end("a", NodeResult.CHANGED);

        assertThat(text(false))
                .isEqualTo("\nChanged on a\n  old  remove package bind9; prune user temp\n  web  directory /rules\n\n");
    }

    @Test
    void namesThatDoNotFitAreCounted() {
        for (int i = 0; i < 30; i++) {
            plan("a", "web", "directory", "/srv/" + i, "directory", false);
        }
        plan("a", "web", "package", "nginx", "installed", false);
        end("a", NodeResult.CHANGED);

        assertThat(text(false)).contains("  web  package nginx; 30 directories\n");
    }

    @Test
    void fleetOfDifferentNodesFitsOneScreen() {
        for (int node = 0; node < 200; node++) {
            String name = "node-" + node + ".example.com";
            events.add(new RunEvent.RiskPlanned(name, "db", ("drops database " + node + " ").repeat(20)));
            for (int module = 0; module < 30; module++) {
                for (int type = 0; type < 12; type++) {
                    plan(name, "module-" + module, "type" + type, "n" + node, "present", false);
                }
            }
            if (node % 2 == 0) {
                fail(name, "no route to " + name);
            } else {
                end(name, NodeResult.WOULD_CHANGE);
            }
        }

        String text = text(true);

        assertThat(text.lines()).hasSizeLessThan(Overview.SCREEN - 3).allMatch(line -> line.length() <= 80);
        assertThat(text)
                .containsSubsequence(
                        "RISK on",
                        "more; see above",
                        "FAILED on",
                        "more; see above",
                        "Would change on 100 nodes, in different ways",
                        "module-0   100 nodes: 100 type0s;",
                        "more; see above");
    }

    @ParameterizedTest
    @CsvSource({"3, 0, false", "30, 0, true", "30, -1, false"})
    void isPrintedBeforeTheTotalsIfTheRunLeavesTheScreen(int files, int verbosity, boolean printed) {
        for (int i = 0; i < files; i++) {
            plan("a", "web", "file", "/" + i, "file", false);
        }
        end("a", NodeResult.CHANGED);
        RunResult result = new RunResult(Run.all(), Map.of("a", NodeResult.CHANGED), false, List.of());
        events.add(new RunEvent.RunEnded(result, null, Duration.ZERO));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ProgressText.Target target =
                new ProgressText.Target(new PrintStream(out, true, StandardCharsets.UTF_8), new Colours(false));

        events.forEach(
                new ProgressText(target, target, new ProgressText.View(null, 80, Diffs.FULL), verbosity, false)::on);

        assertThat(out.toString(StandardCharsets.UTF_8).matches("(?s).*\nChanged on a\n[^\n]*\n\n1 changed[^\n]*\n"))
                .isEqualTo(printed);
    }

    private void plan(String node, String module, String type, String name, String to, boolean undecided) {
        List<ShownChange> changes = List.of(new ShownChange("state", "other", to, null, false));
        events.add(new RunEvent.ResourcePlanned(
                node, module, new ResourceId(type, name), null, changes, List.of(), undecided));
    }

    private void end(String node, NodeResult result) {
        events.add(new RunEvent.NodeEnded(node, result, 0, null, null, Duration.ZERO));
    }

    private void fail(String node, String message) {
        events.add(new RunEvent.NodeEnded(node, NodeResult.FAILED, 0, message, null, Duration.ZERO));
    }

    private String text(boolean dryRun) {
        Overview overview = new Overview(80, new Colours(false));
        events.forEach(overview::note);
        return overview.text(dryRun);
    }
}
