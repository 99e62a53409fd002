package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.VERIFY)
@Needs(linux = true)
final class LargeFolderTest extends PruningHost {

    @Test
    void changeOnTheHostIsFoundDespiteItsSizeAndTime() throws IOException {
        for (int i = 100; i < 550; i++) {
            write("modules/m/files/site/f" + i, "old" + i);
        }
        resources("{directory: HOST/site, source: site}");
        apply();
        for (int i : List.of(100, 299, 300, 549)) {
            Path file = host.resolve("site/f" + i);
            FileTime time = Files.getLastModifiedTime(file);
            Files.setLastModifiedTime(Files.writeString(file, "new" + i + "\n"), time);
        }
        Files.delete(host.resolve("site/f200"));

        assertThat(apply())
                .contains(
                        "-new100 +old100",
                        "-new299 +old299",
                        "-new300 +old300",
                        "-new549 +old549",
                        "+ file HOST/site/f200");
        assertThat(apply()).contains("nothing to do");
    }

    @Test
    void leftoversAboveTheSizeOfOneAnswerAreEachJudgedByTheirContent() throws IOException {
        for (int i = 10; i < 80; i++) {
            write("modules/m/files/site/f" + i, "x".repeat(250_000) + (i % 23 == 10 ? "AGE-SECRET-KEY-" : ""));
        }
        resources("{directory: HOST/site, source: site}");
        apply();
        resources("{directory: HOST/site}");
        assertThat(apply()).contains("f11 (can be pruned)");

        prune();

        assertThat(host.resolve("site").toFile().list()).containsExactlyInAnyOrder("f10", "f33", "f56", "f79");
    }

    @Test
    void editThatWouldOutgrowTheLimitIsRefusedBeforeItWrites() throws IOException {
        Path file = Files.writeString(host.resolve("f"), "old\n".repeat(65_535));
        resources("{line: HOST/f, text: more}");
        assertThat(suil(1, "apply --all --dry-run")).contains("HOST/f would grow above 256 KiB");
        resources("{line: HOST/f, text: new}");
        apply();
        assertThat(file).hasSize(256 << 10);
    }

    @Test
    void prunedFileWithASpaceAtItsEndIsReportedOnce() throws IOException {
        resources("{file: 'HOST/a ', content: text}", "{file: HOST/b}");
        apply();
        resources("{file: HOST/b}");
        assertThat(prune()).contains("no longer declared").doesNotContain("to be pruned");
    }
}
