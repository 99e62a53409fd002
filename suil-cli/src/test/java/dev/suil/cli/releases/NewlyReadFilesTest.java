package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.SkippedInput;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A file that the releases skipped changes their hosts only with a reviewed plan. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class NewlyReadFilesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND"})
    void asksOnceForAReviewedPlan(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            UpgradedSite.write(site.workspace.resolve("modules/site/data/more.yml"), "site: {names: [more]}\n");

            Result refused = site.suil.line("suil apply --role web --scope workspace --confirm");

            assertThat(refused.exit()).isNotZero();
            assertThat(refused.all()).contains("modules/site/data/more.yml", "--plan");
            assertThat(site.host.resolve("site.conf")).content().doesNotContain("more");
            assertThat(site.host.resolve("handled")).doesNotExist();

            assertThat(site.apply("--dry-run --out ../plan.json")).contains("modules/site/data/more.yml");
            site.run("apply --plan ../plan.json --confirm");
            assertThat(site.host.resolve("site.conf")).content().contains("more");

            site.edit("modules/site/data/more.yml", "more", "again");
            site.apply("--confirm");
            assertThat(site.host.resolve("site.conf")).content().contains("again");
        }
    }

    @Test
    void fileForAnUnchangedModuleNeedsNoReview() throws IOException {
        try (UpgradedSite site = new UpgradedSite(Release.SECOND, folder)) {
            UpgradedSite.write(site.workspace.resolve("data/modules/greeting.yml"), "greeting: {text: Hello}\n");
            site.changeData();

            assertThat(site.apply("--confirm")).doesNotContain("greeting.yml");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data/modules/m.yml                | m: {x: 1}          | true
            data/os/redhat/10.yaml            | m: {x: 1}          | true
            modules/m/data/os/redhat/10.yaml  | m: {x: 1}          | true
            modules/m/requires.yaml           | requires: [other]  | true
            modules/m/requires.yml            | all: [other]       | true
            modules/m/module.yml              | resources: []      | true
            data/nodes/b.yml                  | {role: web, m: {ip: b}} | true
            data/os/redhat/10.0.yaml          | m: {x: 1}          | false
            data/os/redhat/10.yaml            | other: {x: 1}      | false
            modules/m/requires.yaml           | all: [other]       | false
            data/modules/m.json               | {"m": {"x": 1}}    | false
            """)
    void findsEachKindOfSkippedFile(String path, String content, boolean skipped) {
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [m]", "m: {peers: !LOOKUP {field: m.ip}}")
                .node("a", "role: web", "m: {ip: a}")
                .knownOs("a", "redhat", "10.0")
                .module("other", "module.yaml", "resources: []")
                .file(path, content)
                .writeTo(folder);
        ResolvedRun run = ResolvedRun.of(Suil.resolve(workspace, Run.all()));
        Node node = run.node("a").orElseThrow();

        assertThat(SkippedInput.of(Objects.requireNonNull(run.workspace()), node, Set.of("m")))
                .containsExactly(skipped ? new String[] {path} : new String[0]);
    }
}
