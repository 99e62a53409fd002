package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Shell;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's suil continues with the ledger, the originals and the compose state of a release. */
@Tag(Tier.VERIFY)
final class ReleasedLedgerTest {
    private static final String APPLY = "apply --node kept --confirm --set deployment.workspace=released";
    private static final String COMMIT =
            "git init -q && git add . && git -c user.name=Bob -c user.email=bob@example.com commit -qm Start";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void hostHasNothingToDo(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder, "ledger/")) {
            assertThat(site.run(APPLY)).contains("nothing to do");
            assertThat(site.host.resolve("built")).hasContent("ran");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void pruningRestoresTheOriginalsAndKeepsTheFolder(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder, "ledger/")) {
            site.edit("data/roles/kept.yaml", "kept", "");

            assertThat(site.run(APPLY + " --prune")).contains("/app (stays");
            assertThat(site.host.resolve("created")).doesNotExist();
            assertThat(site.host.resolve("replaced")).hasContent("old");
            assertThat(site.host.resolve("edited")).hasContent("k=old\nother");
            assertThat(site.host.resolve("handled")).hasContent("ran\nran");
            assertThat(site.host.resolve("app/replaced")).hasContent("old");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "FIFTH")
    @Needs(programs = "git")
    void endedAccessDoesNotReturnFromAnOlderCheckout(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder, "access/")) {
            new ProcessBuilder("sh", "-c", COMMIT)
                    .directory(site.workspace.toFile())
                    .start()
                    .onExit()
                    .join();

            assertThat(site.suil.line("suil " + APPLY.replace("kept", "keys")).all())
                    .contains("lacks the commit "
                            + Files.readString(release.file("access/commit")).substring(0, 7))
                    .containsPattern("give back access .* bob");
            assertThat(site.host.resolve("authorized_keys")).hasContent("ssh-ed25519 AAAA ann");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    @Needs(linux = true, root = true) // the folder of an application that changes must belong to root
    void composeApplicationKeepsRunning(Release release) throws IOException {
        Path stored = release.file("ledger").toAbsolutePath();
        Path engine = Path.of("src/test/releases/source/engine").toAbsolutePath();
        // The paths of the release lead to its files here. The stored settings name their folder themselves.
        Shell shell = script -> {
            Path file = Files.writeString(
                    folder.resolve("script"),
                    script.replace("/var/lib/suil/compose", stored + "/compose")
                            .replace("/etc/systemd/system", stored + "/system")
                            .replace("/srv/host", stored + "/host")
                            .replace("cd \"$folder\" &&", "cd " + stored + "/host/shop &&"));
            ProcessBuilder builder = new ProcessBuilder("sh", file.toString());
            builder.environment().put("PATH", engine + ":/usr/bin:/bin");
            builder.environment().put("SUIL_NODE_STATE", folder.toString());
            return builder.start().getInputStream().readAllBytes();
        };

        assertThat(Suil.open(
                                stored.resolve("workspace"),
                                WorkspaceOptions.defaults().withCache(folder))
                        .plan("shop", shell))
                .satisfies(plan -> assertThat(plan.resources())
                        .as("%s%s", plan, plan.problems())
                        .singleElement()
                        .satisfies(step -> {
                            assertThat(step.changes())
                                    .extracting(change -> change.what())
                                    .containsExactly("boot script");
                            assertThat(step.operations()).hasSize(1);
                        }));
    }
}
