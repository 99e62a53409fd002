package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the examples on the documentation pages work. */
@Tag(Tier.VERIFY)
final class DocumentsTest {

    @TempDir
    Path scratch;

    @TestFactory
    Stream<DynamicTest> everyPageWorksAsDocumented() throws IOException {
        List<Path> pages = new ArrayList<>();
        for (Path page : Pages.all()) {
            if (FollowedPage.of(page).hasCommands()) {
                pages.add(page);
            }
        }
        assertThat(pages)
                .extracting(page -> page.getFileName().toString())
                .contains("tour.md", "data.md", "migration.md", "tutorial.md");
        return pages.stream()
                .map(page -> DynamicTest.dynamicTest(page.getFileName().toString(), () -> {
                    Path workspace = Files.createDirectories(scratch.resolve(page.getFileName()));
                    FollowedPage.of(page).follow(SuilCommand.in(workspace, scratch), false);
                }));
    }

    @Test
    void everyDeploymentKeyIsInTheReference() throws IOException {
        String reference = Pages.text(Pages.DOCS.resolve("reference/deployment.md"));
        for (DeploymentKey key : DeploymentKey.values()) {
            assertThat(reference)
                    .contains("| `" + key.key() + "` | "
                            + (key == DeploymentKey.SSH_KEY ? DeploymentKey.Takes.CREDENTIAL : key.takes()).words()
                            + " |");
        }
    }

    @Test
    void programsThatAHostIsAskedForAreThoseOfTheManual() throws IOException {
        String list = Pages.text(Pages.DOCS.resolve("reference/hosts.md"))
                .split("from GNU or BusyBox:", -1)[1]
                .split("\n- ", -1)[0];
        Process withoutPrograms = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "PATH=/nowhere; " + LinuxTools.missing().script())
                .start();

        assertThat(withoutPrograms.inputReader().lines())
                .containsExactly(list.replace("`", "").strip().split(",\\s+"));
    }
}
