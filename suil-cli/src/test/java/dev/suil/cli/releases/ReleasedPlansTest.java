package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Suil;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The saved plans of each release still apply, whatever has happened to the scripts of suil since. */
@Tag(Tier.VERIFY)
final class ReleasedPlansTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(from = "SECOND")
    void planApplies(Release release) throws IOException {
        try (UpgradedSite site = site(release)) {
            site.run("apply --plan steps.json --confirm");

            assertThat(site.host.resolve("word")).hasContent("reviewed");
            assertThat(site.host.resolve("counted")).hasContent("ran");
            assertThat(site.host.resolve("services")).content().contains("example");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SECOND, reviewed, other",
        "SECOND, echo ran, echo other",
        "THIRD, reviewed, other",
        "THIRD, echo ran, echo other",
        "FOURTH, reviewed, other",
        "FOURTH, echo ran, echo other",
        "FIFTH, reviewed, other",
        "FIFTH, echo ran, echo other",
        "SIXTH, reviewed, other",
        "SIXTH, echo ran, echo other",
        "SEVENTH, reviewed, other",
        "SEVENTH, echo ran, echo other"
    })
    void changeThatThePlanDoesNotShowIsRefused(Release release, String reviewed, String other) throws IOException {
        try (UpgradedSite site = site(release)) {
            site.edit("modules/steps/module.yaml", reviewed, other);

            assertThat(site.suil.line("suil apply --plan steps.json --confirm").all())
                    .contains("no longer matches", "another version");
            assertThat(site.host.resolve("word")).doesNotExist();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SECOND, files, test -s, test -e, file /suil-released/checked",
        "THIRD, files, test -s, test -e, file /suil-released/checked",
        "THIRD, sources, 'strip: 1', 'strip: 2', archive /suil-released/app",
        "THIRD, sources, 'depth: 1', 'depth: 2', git /suil-released/tree",
        "FOURTH, files, test -s, test -e, file /suil-released/checked",
        "FOURTH, sources, 'strip: 1', 'strip: 2', archive /suil-released/app",
        "FIFTH, files, test -s, test -e, file /suil-released/checked",
        "FIFTH, sources, 'strip: 1', 'strip: 2', archive /suil-released/app",
        "SIXTH, files, test -s, test -e, file /suil-released/checked",
        "SIXTH, sources, 'strip: 1', 'strip: 2', archive /suil-released/app",
        "SEVENTH, files, test -s, test -e, file /suil-released/checked",
        "SEVENTH, sources, 'strip: 1', 'strip: 2', archive /suil-released/app"
    })
    void onlyAStepThatDiffersIsRefused(Release release, String module, String reviewed, String other, String step)
            throws IOException {
        try (UpgradedSite site = site(release)) {
            assertThat(refusals(site, release, module)).isEmpty();

            site.edit("modules/" + module + "/module.yaml", reviewed, other);

            assertThat(refusals(site, release, module))
                    .singleElement()
                    .asString()
                    .matches(".*plan: " + Pattern.quote(step) + " would do something else(: [^;]*)?");
        }
    }

    @Test
    void planKeepsItsFormatWhenItIsWrittenAgain() throws IOException {
        SavedPlan plan = SavedPlan.read(Files.readAllBytes(Release.SECOND.file("plan.json")));
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        plan.write(json);

        assertThat(plan.format()).isEqualTo(1);
        assertThat(SavedPlan.read(json.toByteArray())).isEqualTo(plan);
    }

    @ParameterizedTest
    @EnumSource(from = "FIFTH")
    void planIsRefusedForAnotherMachine(Release release) throws IOException {
        try (UpgradedSite site = site(release)) {
            site.copy("plans/steps.json", site.workspace.resolve("steps.json"));

            assertThat(site.suil.line("suil apply --plan steps.json --confirm").all())
                    .contains("the plan was made for the machine at local");
            assertThat(site.host.resolve("word")).doesNotExist();
        }
    }

    /** Compares the node with its plan in a dry run. */
    private List<String> refusals(UpgradedSite site, Release release, String node) throws IOException {
        SavedPlan plan = SavedPlan.read(Files.readAllBytes(site.workspace.resolve(node + ".json")));
        RunSettings settings =
                RunSettings.defaults().withAgeKeys(List.of(release.key())).withDryRun(true);
        List<String> refusals = new ArrayList<>();
        SuilRun.of(Suil.open(site.workspace, folder.resolve("cache")), plan.applied(), plan.settings(settings))
                .apply(event -> {
                    if (event instanceof RunEvent.NodeEnded ended && ended.message() != null) {
                        refusals.add(ended.message());
                    }
                });
        return refusals;
    }

    /** A new host, whose service managers only record their arguments. */
    private UpgradedSite site(Release release) throws IOException {
        UpgradedSite site = new UpgradedSite(release, folder);
        site.copy("plans", site.workspace);
        if (release.compareTo(Release.FIFTH) >= 0) {
            String address = site.node.deployment().get("ssh_host") + ":" + site.node.port();
            for (String plan : List.of("files.json", "sources.json", "steps.json")) {
                site.edit(plan, "\"address\": \"local\"", "\"address\": \"" + address + "\"");
            }
        }
        FileTrees.delete(site.host.resolve("var/lib/suil"));
        for (String name : List.of("systemctl", "rc-service")) {
            Path program = site.host.resolve("bin").resolve(name);
            UpgradedSite.write(program, "#!/bin/sh\necho \"$*\" >>\"$HOST/services\"\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }
        return site;
    }
}
