package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Saved plans of the last release still apply. Their digests cover the scripts that suil sends, so these tests fail if
 * such a script changes. {@code OlderPlan} lists the scripts that may differ.
 */
final class ReleasedPlansTest {

    @TempDir
    Path folder;

    @Test
    void planApplies() throws IOException {
        try (UpgradedSite site = site()) {
            site.run("apply --plan steps.json --confirm");

            assertThat(site.host.resolve("word")).hasContent("reviewed");
            assertThat(site.host.resolve("counted")).hasContent("ran");
            assertThat(site.host.resolve("services")).content().contains("example");
        }
    }

    @ParameterizedTest
    @CsvSource({"reviewed, other", "echo ran, echo other"})
    void changeThatThePlanDoesNotShowIsRefused(String reviewed, String other) throws IOException {
        try (UpgradedSite site = site()) {
            site.edit("modules/steps/module.yaml", reviewed, other);

            assertThat(site.suil.line("suil apply --plan steps.json --confirm").all())
                    .contains("no longer matches", "another version");
            assertThat(site.host.resolve("word")).doesNotExist();
        }
    }

    @Test
    void filesHaveTheSameStepsAndDigests() throws IOException {
        try (UpgradedSite site = site()) {
            site.run("apply --node files --dry-run --out today.json");

            PlannedNode reviewed = node(site.workspace.resolve("files.json"));
            assertThat(reviewed.resources()).hasSize(7).allMatch(resource -> resource.digest() != null);
            assertThat(reviewed.differences(node(site.workspace.resolve("today.json"))))
                    .isEmpty();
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

    private static PlannedNode node(Path plan) throws IOException {
        return SavedPlan.read(Files.readAllBytes(plan)).nodes().get(0);
    }

    /** A new host, whose service managers only record their arguments. */
    private UpgradedSite site() throws IOException {
        UpgradedSite site = new UpgradedSite(Release.SECOND, folder);
        site.copy("plans", site.workspace);
        FileTrees.delete(site.host.resolve("var/lib/suil"));
        for (String name : List.of("systemctl", "rc-service")) {
            Path program = site.host.resolve("bin").resolve(name);
            UpgradedSite.write(program, "#!/bin/sh\necho \"$*\" >>\"$HOST/services\"\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }
        return site;
    }
}
