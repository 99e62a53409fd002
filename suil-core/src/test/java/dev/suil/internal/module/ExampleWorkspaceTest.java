package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace.Checked;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExampleWorkspaceTest {

    @Test
    void documentedExampleHasNoErrorsOrWarnings(@TempDir Path cache) {
        Checked checked = Suil.open(
                        Path.of("../docs/example"), WorkspaceOptions.defaults().withCache(cache))
                .check();

        assertThat(checked.problems()).isEmpty();
        assertThat(checked.warnings()).isEmpty();
        assertThat(checked.nodes()).isPositive();
    }
}
