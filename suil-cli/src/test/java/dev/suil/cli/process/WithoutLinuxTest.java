package dev.suil.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.host.LinuxTools;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a machine that cannot be a host. It is simulated: Java reports another OS, or {@code flock} is hidden. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
final class WithoutLinuxTest {

    private static final String MAC = "JAVA_TOOL_OPTIONS='-Dos.name=\"Mac OS X\"' ";
    private static final String NO_FLOCK =
            "unshare -rm sh -ec 'mount --bind /dev/null \"$(command -v flock)\"; exec \"$@\"' sh ";

    @TempDir
    Path folder;

    private SuilCommand suil;

    @BeforeEach
    void workspace() {
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [m]")
                .node("here", "role: web", "deployment: {connector: local, sudo: no}")
                .file("modules/m/module.yaml", "resources: [{directory: '" + folder.resolve("made") + "'}]")
                .writeTo(folder.resolve("workspace"));
        suil = SuilCommand.in(workspace, folder)
                .with("SUIL_NODE_STATE", folder.resolve("state").toString());
    }

    @Test
    void demoShowsTheDataAndSaysWhatItLeavesOut() throws IOException {
        SuilCommand.Result result = suil.shell(MAC + "suil demo");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.out())
                .containsSubsequence("$ suil explain", "$ suil config", "needs Linux", "That was suil")
                .doesNotContain("$ suil apply");
    }

    @Test
    void localApplySaysThatItNeedsLinux() throws IOException {
        SuilCommand.Result result = suil.shell(MAC + "suil apply --all --confirm");

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("'connector: local' needs Linux", "Mac OS X", "ssh_host");
        assertThat(folder.resolve("made")).doesNotExist();
    }

    @Test
    void withoutFlockTheDemoEndsAfterTheDryRunAndAnApplyDoesNotAskForRoot() throws IOException {
        assumeTrue(LinuxTools.canApply() && suil.shell(NO_FLOCK + "true").exit() == 0, "needs a mount namespace");

        SuilCommand.Result demo = suil.shell(NO_FLOCK + "suil demo");
        SuilCommand.Result apply = suil.shell(NO_FLOCK + "suil apply --all --confirm");

        assertThat(demo.exit()).as(demo.all()).isZero();
        assertThat(demo.out())
                .containsSubsequence("--dry-run\n", "would change", "needs Linux with flock")
                .doesNotContain("--confirm\n");
        assertThat(apply.exit()).as(apply.all()).isEqualTo(1);
        assertThat(apply.all()).contains("no flock", "only Linux").doesNotContain("root permissions");
    }
}
