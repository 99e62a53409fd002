package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.json.RecordJson;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.internal.record.FactsFolder;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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
            assertThat(values(RecordJson.line(run.record()))).containsAllEntriesOf(content(stored.resolve("run.json")));
            Map<String, String> read = values(RecordJson.line(run.node("web").orElseThrow()));
            if (run.outcomes("web").isPresent()) {
                values(RecordJson.line(run.outcomes("web").orElseThrow()))
                        .forEach((path, value) -> read.put("/outcomes" + path, value));
                read.put("/outcomes", "{");
            }
            assertThat(read).containsAllEntriesOf(content(stored.resolve("web/record.json")));
            assertThat(run.config("web")).contains("port: 80");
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
                            .planned())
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

            assertThat(site.apply("--confirm"))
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
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void everyStoredKeyIsStillWritten(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            site.changeData();
            site.apply("--dry-run --out ../plan.json");
            site.apply("--confirm");

            for (String name : List.of("plan.json", "host/var/lib/suil/state.json", "host/var/lib/suil/log")) {
                assertThat(keys(folder.resolve(name))).as(name).containsAll(keys(release.file(name)));
            }
            for (String name : List.of("run.json", "web/record.json")) {
                assertThat(keys(lastRun(site.workspace).resolve(name)))
                        .as(name)
                        .containsAll(keys(lastRun(release.file("workspace")).resolve(name)));
            }
            // The other facts depend on the machine that runs the test.
            assertThat(new FactsFolder(site.workspace).host("web"))
                    .containsKeys("hostname", "kernel", "cpus", "memory");
        }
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

    /** The paths of all values, without list positions and without the facts that only some systems have. */
    private static Set<String> keys(Path file) throws IOException {
        return values(file).keySet().stream()
                .map(path -> path.replaceAll("/\\d+", ""))
                .filter(path -> !path.equals("/os/codename"))
                .collect(Collectors.toSet());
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
