package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.json.RecordJson;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's suil continues with the files that each release wrote. */
@Tag(Tier.VERIFY)
final class ReleasedFilesTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void commandsPrintEveryValueThatTheReleasePrinted(Release release) throws IOException {
        SuilCommand suil = SuilCommand.in(release.file("workspace").toAbsolutePath(), folder);
        try (Stream<Path> files = Files.list(release.file("output"))) {
            assertThat(files).isNotEmpty().allSatisfy(file -> {
                String command = file.getFileName().toString().replace('_', ' ').replace(".json", " --json");
                assertThat(values(suil.line("suil " + command).out())).containsAllEntriesOf(values(file));
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void recordsAndFactsOpenWhole(Release release) throws IOException {
        List<PastRun> runs = PastRuns.of(release.file("workspace")).list();

        assertThat(runs).extracting(PastRun::failed).containsExactly(List.of(), List.of("web"));
        for (PastRun run : runs) {
            Path stored = run.folders().get(0);
            assertThat(values(RecordJson.line(run.toJava()))).containsAllEntriesOf(content(stored.resolve("run.json")));
            Map<String, String> read =
                    values(RecordJson.line(run.node("web").orElseThrow().toJava()));
            assertThat(read).containsAllEntriesOf(content(stored.resolve("web/record.json")));
            assertThat(run.config("web").orElseThrow()).contains("port: 80");
        }
        assertThat(new FactsFolder(release.file("workspace")).host("web")).containsEntry("hostname", "web");
    }

    @ParameterizedTest
    @EnumSource
    void hostNeedsOnlyItsPendingHandler(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            assertThat(site.run("validate")).doesNotContain("warning");
            site.run("test");
            site.run("secrets check");

            site.apply("--confirm");

            assertThat(PastRuns.of(site.workspace)
                            .list()
                            .get(0)
                            .node("web")
                            .orElseThrow()
                            .steps())
                    .allMatch(planned -> planned.changes().isEmpty());
            assertThat(site.host.resolve("handled")).hasContent("ran");
            site.apply("--dry-run --detailed-exit-code");
        }
    }

    @ParameterizedTest
    @EnumSource
    void secretThatLeavesAFileIsNotShown(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            site.edit("data/nodes/web.yaml", "password: .*", "password: none");
            site.edit("data/roles/web.yaml", ", greeting", "");

            assertThat(site.applyReviewed())
                    .doesNotContain("old-Secret-123")
                    .contains(
                            release.compareTo(Release.THIRD) >= 0
                                    ? "/greeting (can be pruned)"
                                    : "/greeting (stays: the state on the host does not say who created it)");
            assertThat(lastRun(site.workspace).resolve("web/record.json"))
                    .content()
                    .doesNotContain("old-Secret-123");
            assertThat(site.host.resolve("password")).hasContent("pw=none");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "SECOND")
    void plansAreShownWithAllTheirSteps(Release release) throws IOException {
        List<Path> plans;
        try (Stream<Path> files = Files.walk(release.file(""))) {
            plans = files.filter(file -> file.toString().matches(".*(plan|plans/\\w+)[.]json"))
                    .toList();
        }
        assertThat(plans).hasSizeGreaterThan(2).allSatisfy(file -> {
            SavedPlan plan = SavedPlan.read(Files.readAllBytes(file));
            StoredNode node = StoredPlan.of(plan).nodes().get(0);
            ByteArrayOutputStream again = new ByteArrayOutputStream();
            plan.write(again);
            SuilCommand.Result shown = SuilCommand.in(folder, folder)
                    .run("apply", "--plan", file.toAbsolutePath().toString());

            assertThat(plan.node(node.name()).orElseThrow().steps())
                    .hasSize(node.resources().size() + node.handlers().size());
            assertThat(SavedPlan.read(again.toByteArray())).isEqualTo(plan);
            assertThat(shown.exit()).as(shown.all()).isZero();
            assertThat(shown.out()).contains(node.name(), "cannot be applied");
            assertThat(shown.err()).contains("applies only its own plans").doesNotContain("--confirm");
        });
    }

    @ParameterizedTest
    @EnumSource(from = "SECOND")
    void planIsNotApplied(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            site.changeData();
            site.copy("plan.json", folder.resolve("plan.json"));

            SuilCommand.Result refused = site.suil.line("suil apply --plan ../plan.json --confirm");

            assertThat(refused.exit()).isNotZero();
            assertThat(refused.all()).containsIgnoringWhitespaces("saved this plan", "--dry-run --out");
            assertThat(site.node.execs()).isZero();
        }
    }

    @Test
    void unencryptedPasswordInAnOlderPlanIsMasked() throws IOException {
        String json = Files.readString(Release.SECOND.file("plan.json")).replace("+81", "+password=hunter2-Plain");
        ByteArrayOutputStream again = new ByteArrayOutputStream();

        SavedPlan.read(json.getBytes(StandardCharsets.UTF_8)).write(again);

        assertThat(json).contains("hunter2");
        assertThat(again.toString(StandardCharsets.UTF_8))
                .contains("+password=")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @EnumSource
    void recordsAreShown(Release release) {
        SuilCommand suil = SuilCommand.in(release.file("workspace").toAbsolutePath(), folder);
        List<PastRun> runs = PastRuns.of(release.file("workspace")).list();

        assertThat(suil.run("runs", "show", runs.get(0).name()).out()).contains("started-");
        assertThat(suil.run("runs", "show", runs.get(1).name()).all()).contains("failed", "cp");
    }

    /** The values of a stored file, without those that state its format. */
    private static Map<String, String> content(Path file) throws IOException {
        Map<String, String> values = values(file);
        values.keySet().removeAll(List.of("/format", "/suil"));
        return values;
    }

    private static Path lastRun(Path workspace) {
        return PastRuns.of(workspace).list().get(0).folders().get(0);
    }

    private static Map<String, String> values(Path file) throws IOException {
        return values(Files.readString(file));
    }

    /** The values in the last document of {@code json}, by path. */
    private static Map<String, String> values(String json) throws IOException {
        Map<String, String> values = new TreeMap<>();
        try (JsonParser parser = JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                String path = parser.getParsingContext().pathAsPointer().toString();
                if (token.isStructStart() && path.isEmpty()) {
                    values.clear();
                } else if (token.isScalarValue() || token.isStructStart()) {
                    values.put(path, parser.getText());
                }
            }
        }
        return values;
    }
}
