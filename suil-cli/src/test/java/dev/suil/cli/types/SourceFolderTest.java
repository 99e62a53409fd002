package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Git leaves in a {@code source} folder does not reach a host. */
@Tag(Tier.VERIFY)
final class SourceFolderTest extends PruningHost {

    @Test
    void aPointerStopsTheRunBeforeItConnects() throws IOException {
        module("m", "facts: {f: {command: touch HOST/asked}}\nresources: [{directory: HOST/www, source: www}]");
        write(
                "modules/m/files/www/logo",
                "version https://git-lfs.github.com/spec/v1\noid sha256:" + "a".repeat(64) + "\nsize 5");

        assertThat(suil(3, "apply --all --confirm")).contains("Git LFS pointer");
        assertThat(host.resolve("asked")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepositoryIsNotCopiedAndAnEarlierCopyCanBeRemoved(boolean purge) throws IOException {
        write("modules/m/files/www/.git/config", "x");
        write("modules/m/files/www/theme/.git", "gitdir: elsewhere");
        write("modules/m/files/www/theme/.gitignore", "x");
        resources("{directory: HOST/www/.git, source: www/.git}");
        apply();
        resources("{directory: HOST/www, source: www, purge: " + purge + "}");

        apply();
        assertThat(host.resolve("www/theme/.gitignore")).exists();
        assertThat(host.resolve("www/theme/.git")).doesNotExist();
        if (!purge) {
            assertThat(host.resolve("www/.git/config")).exists();
            prune();
        }

        assertThat(host.resolve("www/.git")).doesNotExist();
    }
}
