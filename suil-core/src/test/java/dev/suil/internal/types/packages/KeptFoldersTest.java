package dev.suil.internal.types.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.support.text.Bundled;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder that a package has set up outlasts its removal, in which dpkg deletes every empty folder. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class KeptFoldersTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void folderWithItsOwnModeStaysEmpty(int status) throws Exception {
        String script = Bundled.script(PackageRemoval.class, "apt-keep-folders.sh") + """
                set -e
                mkdir -p bin 'its cache' plain
                chmod 775 'its cache'
                cat >bin/dpkg-query <<'END'
                #!/bin/sh
                printf '%s\\n' "$PWD/its cache" "$PWD/plain" "$PWD/missing"
                END
                # Only root can make a folder that is root's.
                cat >bin/stat <<'END'
                #!/bin/sh
                echo "0:0:$(command -p stat -c %a -- "$4")"
                END
                chmod 755 bin/* plain
                PATH=$PWD/bin:$PATH
                remove() { rmdir 'its cache' plain 2>/dev/null || :; return "$STATUS"; }
                suil_keeping_folders remove server
                """;
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(home.toFile());
        shell.environment().put("STATUS", String.valueOf(status));

        assertThat(shell.start().waitFor()).isEqualTo(status);

        assertThat(home.resolve("its cache")).isEmptyDirectory();
        assertThat(home.resolve("plain")).doesNotExist();
    }
}
