package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.Main;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a removal asks of the user: consent, or the fix of a likely mistake. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class PruningConsentTest extends PruningHost {

    private static final String DRIFT = "apply --all --dry-run --detailed-exit-code";

    private void prune(String mode) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\ndeployment: {prune: " + mode + "}");
    }

    /** Applies a file, and then hides it behind a fact that has lost its value. */
    private void doubted(String name, String content) throws IOException {
        Files.writeString(host.resolve("wanted"), "yes");
        module("m", """
                facts: {wanted: {command: cat HOST/wanted}}
                resources:
                  - {file: HOST/%s, content: '%s', when: facts.wanted}
                  - {file: 'HOST/{{ node.name }}.done', content: a, when: not facts.wanted}
                """.formatted(name, content));
        apply();
        Files.delete(host.resolve("wanted"));
    }

    @Test
    void dryRunCountsTheRemovalsAndNamesTheCommandThatAgrees() throws IOException {
        prune("reviewed");
        resources("{file: HOST/a, content: a}", "{file: HOST/b, content: b}");
        apply();
        resources();
        String command = "apply --node a --confirm --prune";

        assertThat(suil(0, "apply --all --dry-run --json"))
                .contains("this removes 2 things. To agree: suil " + command);
        suil(0, command);
        assertThat(host.resolve("a")).doesNotExist();
    }

    @Test
    void savedPlanWhoseRemovalsAreDoneHasNothingToDo() throws IOException {
        resources("{file: HOST/gone, content: a}");
        prune();
        resources();
        suil(0, "apply --all --dry-run --prune --out plan.json");
        prune();

        assertThat(suil(0, "apply --plan plan.json --confirm")).contains("nothing to do");
    }

    @Test
    void reviewedRemovalIsDriftAndFailsTheNodeUnchanged() throws IOException {
        prune("reviewed");
        resources("{file: HOST/old, content: a}");
        apply();
        resources("{file: HOST/new, content: a}");

        assertThat(suil(4, DRIFT)).contains("- file HOST/old no longer declared", "--prune");
        assertThat(suil(1, "apply --all --confirm")).contains("suil apply --node a --confirm --prune");
        assertThat(host.resolve("old")).exists();
        assertThat(host.resolve("new")).doesNotExist();

        prune();
        assertThat(host.resolve("old")).doesNotExist();
    }

    @Test
    void savedPlanIsConsentAndAbsentNeedsNone() throws IOException {
        prune("reviewed");
        resources("{file: [HOST/a, HOST/b], content: a}");
        apply();
        resources("{file: HOST/a, content: a}", "{file: HOST/b, absent: yes}");
        apply();
        resources();

        suil(0, "apply --all --dry-run --out " + folder.resolve("plan.json"));
        suil(0, "apply --confirm --plan " + folder.resolve("plan.json"));

        assertThat(host.resolve("a")).doesNotExist();
        assertThat(host.resolve("b")).doesNotExist();
    }

    @Test
    void emptyingAFileIsARisk() throws IOException {
        resources("{file: HOST/site.conf, template: site.conf}");
        write("modules/m/templates/site.conf", "listen 80;");
        apply();
        Files.writeString(workspace().resolve("modules/m/templates/site.conf"), "");

        assertThat(suil(4, DRIFT)).contains("a file becomes empty: HOST/site.conf");
    }

    @Test
    void yesInTheInteractiveModeIsConsent() throws IOException {
        prune("reviewed");
        resources("{file: HOST/old, content: a}");
        apply();
        resources();

        assertThat(typed("web\na\nno\nq\n")).contains("Removals on a", "/old");
        assertThat(host.resolve("old")).exists();
        typed("web\na\nyes\n");
        assertThat(host.resolve("old")).doesNotExist();
    }

    private String typed(String lines) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(out, true, StandardCharsets.UTF_8);
        ProcessContext terminal = new ProcessContext(
                new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)),
                screen,
                screen,
                Map.of("TERM", "dumb", "HOME", folder.toString(), "COLUMNS", "300"),
                workspace(),
                true,
                false,
                true);
        assertThat(Main.run(List.of(), terminal)).as("%s", out).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void waitingRemovalIsDriftOnlyIfReviewed() throws IOException {
        prune("yes");
        doubted("a", "a");
        apply();
        assertThat(suil(0, DRIFT)).doesNotContain("nothing to do");

        prune("reviewed");
        suil(4, DRIFT);
        assertThat(suil(0, "apply --all --confirm --prune-anyway other")).contains("no leftover matches 'other'");
        assertThat(host.resolve("a")).exists();

        suil(0, "apply --all --confirm --prune-anyway 'file *'");
        assertThat(host.resolve("a")).doesNotExist();
    }

    @Test
    void waitingAccessFailsAfterTheRestAndStopsNoOtherNode() throws IOException {
        prune("yes");
        doubted("authorized_keys", "key");
        write("data/nodes/b.yaml", "role: web");

        assertThat(suil(1, "apply --all --confirm"))
                .contains("suil apply --node a --confirm --prune-anyway 'file HOST/authorized_keys'");
        assertThat(host.resolve("a.done")).exists();
        assertThat(host.resolve("b.done")).exists();
        assertThat(suil(0, "history --node a")).contains("failed after changing");

        suil(4, "apply --node a --dry-run --detailed-exit-code");
        suil(0, "apply --node a --confirm --prune-anyway 'file HOST/authorized_keys'");
        assertThat(host.resolve("authorized_keys")).doesNotExist();
    }

    @Test
    void savedPlanKeepsItsWarningsAndTheHoldsThatItOverrules() throws IOException {
        prune("reviewed");
        doubted("a", "a");
        apply();
        write("data/nodes/a.yaml", "role: web\nwhatever: {}");
        String plan = folder.resolve("plan.json").toString();

        assertThat(suil(0, "apply --all --dry-run --format markdown"))
                .contains("1 removal waits", "**Warnings**", "whatever")
                .doesNotContainIgnoringCase("nothing to change");
        assertThat(suil(0, "apply --all --dry-run --json")).contains("\"waits\":true", "whatever");
        suil(0, "apply --all --dry-run --prune-anyway 'file HOST/a' --out " + plan);
        assertThat(suil(0, "apply --plan " + plan)).contains("**Warnings**", "whatever");
        suil(0, "apply --confirm --plan " + plan);

        assertThat(host.resolve("a")).doesNotExist();
    }

    @Test
    void whatStaysOnPurposeTakesOneLineAndIsNoDrift() throws IOException {
        prune("reviewed");
        resources("{file: [HOST/a, HOST/b], content: '-----BEGIN PRIVATE KEY-----'}");
        apply();
        resources();
        apply();

        assertThat(suil(0, DRIFT)).contains("nothing to do").doesNotContain("(stays");
        assertThat(suil(0, DRIFT + " -v"))
                .containsOnlyOnce("(stays")
                .contains("HOST/a", "HOST/b", "private key", "nothing to do");
    }

    @Test
    void noPatternOverrulesTheRulesOnData() throws IOException {
        prune("yes");
        doubted("key", "-----BEGIN PRIVATE KEY-----");

        assertThat(suil(0, "apply --all --confirm --prune-anyway '*'")).contains("private key");
        assertThat(host.resolve("key")).exists();
    }
}
