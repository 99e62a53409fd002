package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.PastRuns;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored files state their format, and suil leaves newer ones alone. */
@Tag(Tier.VERIFY)
final class StoredFormatsTest {

    /** The other keys come first, and have shapes that today's suil cannot read. */
    private static final String NEWER =
            "{\"digests\": 1, \"nodes\": 2, \"lookups\": 3, \"format\": 99, \"suil\": \"7.1.0\"}";

    private static final String STATE = "host/var/lib/suil/state.json";

    @TempDir
    Path folder;

    @Test
    void filesStateTheFormatAndTheVersion() throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.SECOND, folder)) {
            site.apply("--dry-run --out ../plan.json");
            site.apply("--confirm");

            Path run = PastRuns.of(site.workspace).list().get(0).folders().get(0);
            assertThat(List.of(
                            folder.resolve(STATE),
                            folder.resolve("plan.json"),
                            run.resolve("run.json"),
                            run.resolve("web/record.json")))
                    .allSatisfy(file -> assertThat(StoredFormat.of(Files.readAllBytes(file)))
                            .isEqualTo(StoredFormat.CURRENT));
            assertThat(site.workspace.resolve("facts/web/suil.yaml"))
                    .content()
                    .contains("format: " + StoredFormat.NUMBER, StoredFormat.VERSION);
            assertThat(site.run("--version")).containsPattern(" " + Pattern.quote(StoredFormat.VERSION) + "\\s");
        }
    }

    @ParameterizedTest
    @EnumSource
    void hostWithNothingToDoIsConvertedOnce(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            Files.delete(site.host.resolve("var/lib/suil/owed"));

            assertThat(site.apply("--confirm")).contains("nothing to do");

            Path state = folder.resolve(STATE);
            String converted = Files.readString(state);
            assertThat(StoredFormat.of(Files.readAllBytes(state))).isEqualTo(StoredFormat.CURRENT);
            int execs = site.node.execs();
            site.apply("--confirm");
            assertThat(site.node.execs()).isEqualTo(execs + 1);
            assertThat(state).content().isEqualTo(converted).doesNotContain("review");
        }
    }

    @ParameterizedTest
    @CsvSource({
        STATE + ", apply --role web --scope workspace --confirm",
        STATE + ", handlers --role web --drop site/count",
        STATE + ", history --role web",
        "workspace/facts/web/suil.yaml, apply --role web --scope workspace --confirm",
        "workspace/facts/web/suil.yaml, facts --role web --scope workspace",
        "workspace/.runs/20200101T000000Z/run.json, runs",
        "workspace/.runs/20200101T000000Z/run.json, apply --failed-of last --confirm",
        "plan.json, apply --plan ../plan.json --confirm"
    })
    void newerFormatIsRefused(String name, String command) throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.SECOND, folder)) {
            Path file = folder.resolve(name);
            UpgradedSite.write(file, NEWER);

            SuilCommand.Result result = site.suil.line("suil " + command);

            assertThat(result.all()).contains(file.getFileName().toString(), "format 99", "suil 7.1.0");
            assertThat(result.exit()).isNotZero();
            assertThat(file).hasContent(NEWER);
            assertThat(site.host.resolve("var/lib/suil/owed")).hasContent("site/count");
        }
    }

    @Test
    void dryRunLeavesTheWorkspaceReadableForTheLastRelease() throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.last(), folder)) {
            site.apply("--dry-run");
            site.edit("facts/web/suil.yaml", "format: .*", "format: 2");
            Path file = site.workspace.resolve("facts/web/suil.yaml");

            site.apply("--dry-run");
            assertThat(file).content().contains("format: 2");

            site.apply("--confirm");
            assertThat(file).content().contains("format: " + StoredFormat.NUMBER);
        }
    }

    @Test
    void newerRecordsAreNotPruned() throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.SECOND, folder)) {
            Path run = site.workspace.resolve(".runs/20200101T000000Z/run.json");
            UpgradedSite.write(run, NEWER);

            site.apply("--confirm --keep 1");

            assertThat(run).hasContent(NEWER);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsProtectSecretsIfTheStateIsLost(boolean onlyTodaysRecord) throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.SECOND, folder)) {
            if (onlyTodaysRecord) {
                site.apply("--confirm --keep 1");
            }
            Files.delete(folder.resolve(STATE));
            site.edit("data/nodes/web.yaml", "(?s)port: .*", "port: 81\n  password: none\n");

            assertThat(site.apply("--dry-run")).contains("-web:80").doesNotContain("old-Secret-123");
        }
    }
}
