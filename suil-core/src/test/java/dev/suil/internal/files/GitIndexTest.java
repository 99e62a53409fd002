package dev.suil.internal.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.HostNetwork;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads indexes that Git has written. */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class GitIndexTest {

    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource({"2, sha1, 40", "4, sha1, 40", "3, sha256, 64", "4, sha256, 64"})
    void findsSubmodulesAndSkippedFiles(int version, String hash, int digits) {
        String id = "a".repeat(digits);
        List<String> skipped = new ArrayList<>();
        git("init", "--object-format=" + hash);
        git("update-index", "--add", "--cacheinfo", "160000," + id + ",modules/site");
        assertThat(GitIndex.of(top)).isEqualTo(new GitIndex(Map.of("modules/site", id), List.of(), true));
        // Each amount of padding, and names that are too long for their field.
        for (int length : List.of(1, 2, 3, 4, 5, 6, 7, 8, 200, 5000)) {
            String path = "data/" + "x".repeat(length);
            git(
                    "update-index",
                    "--add",
                    "--cacheinfo",
                    "100644," + id + "," + path,
                    "--cacheinfo",
                    "100644," + id + ",kept/" + path);
            git("update-index", "--skip-worktree", path);
            skipped.add(path);
        }
        git("update-index", "--index-version=" + version, "--untracked-cache");

        assertThat(GitIndex.of(top)).isEqualTo(new GitIndex(Map.of("modules/site", id), skipped, true));
    }

    @Test
    void splitOrDamagedIndexIsIncomplete() throws IOException {
        git("init");
        git("update-index", "--add", "--cacheinfo", "160000," + "a".repeat(40) + ",site");
        byte[] whole = Files.readAllBytes(top.resolve(".git/index"));

        git("update-index", "--split-index");
        assertThat(GitIndex.of(top).complete()).isFalse();

        for (int length = 0; length < whole.length - 20; length++) {
            Files.write(top.resolve(".git/index"), Arrays.copyOf(whole, length));
            assertThat(GitIndex.of(top).complete()).as("%d bytes", length).isFalse();
        }
    }

    private void git(String... words) {
        ProcessBuilder git = new ProcessBuilder("git", "-C", top.toString());
        git.command().addAll(List.of(words));
        HostNetwork.run(git);
    }
}
