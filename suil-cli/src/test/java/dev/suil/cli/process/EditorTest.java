package dev.suil.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.VERIFY)
final class EditorTest {

    @TempDir
    private Path folder;

    /** {@code vi} is such a script on Fedora. */
    @ParameterizedTest
    @ValueSource(strings = {"vi", "/usr/bin/env vi", "nice vi", "env A=b vi -y"})
    void vimWrapperScriptRunsWithoutSwapOrHistoryFiles(String command) throws IOException {
        Path arguments = folder.resolve("arguments");
        Path vi = Files.writeString(
                folder.resolve("vi"),
                "#!/bin/sh\nprintf '%s ' \"$*\" >'" + arguments + "'\nexit 0\nexec /usr/bin/vim \"$@\"\n");
        assertThat(vi.toFile().setExecutable(true)).isTrue();

        Editor.of(Map.of("EDITOR", command, "PATH", folder + ":/usr/bin:/bin"))
                .edit(folder.resolve("file"), ChildEnvironment.withoutWorkspace());

        assertThat(arguments).content().contains("-n -i NONE", "/file");
    }
}
