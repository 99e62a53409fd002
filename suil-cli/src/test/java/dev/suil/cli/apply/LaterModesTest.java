package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One module writes a file, and a later one sets its mode. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class LaterModesTest extends PruningHost {

    @BeforeEach
    void modules() throws IOException {
        write("data/roles/web.yaml", "modules: [m, n]");
        resources("{file: HOST/key, content: a}", "{command: stat -c %a HOST/key >HOST/seen, creates: HOST/seen}");
        module("n", """
                resources: [{file: HOST/key, mode: '0600', notify: note}]
                handlers: {note: {command: stat -c %a HOST/key >>HOST/noted}}""");
    }

    @Test
    void newFileIsNeverOpenAndTheLaterHandlerRuns() {
        apply();

        assertThat(host.resolve("seen")).hasContent("600");
        assertThat(host.resolve("noted")).hasContent("600");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void existingFileGetsTheModeInTheLaterModule() throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(host.resolve("key"), "old"), PosixFilePermissions.fromString("rw-r-----"));

        apply();

        assertThat(host.resolve("seen")).hasContent("640");
        assertThat(host.resolve("noted")).hasContent("600");
    }

    @Test
    void moduleTestHasNoStepForAModeThatANewFileGetsAtOnce() throws IOException {
        resources("{line: /etc/b, text: a, create: yes}", "{file: /etc/b, mode: '0640'}");
        write("modules/m/tests/main.yaml", "new: {want: {changes: ['line /etc/b: a']}}");
        assertThat(suil(0, "test --module m")).contains("1 test passed");

        write("modules/m/tests/main.yaml", "new: {want: {changes: ['line /etc/b: a', file /etc/b]}}");
        assertThat(suil(1, "test --module m")).contains("wanted 'file /etc/b', but it is missing");
    }

    @Test
    void laterHandlerIsNotLostIfTheModulesAreAppliedApart() {
        suil(0, "apply --all --confirm --module m");
        assertThat(host.resolve("noted")).doesNotExist();

        apply();

        assertThat(host.resolve("noted")).hasContent("600");
    }
}
