package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
final class LongFileTest extends PruningHost {

    @Test
    void planOfAReleaseThatHadNoDiffForTheEditStillApplies() throws IOException {
        Path file = Files.writeString(host.resolve("f"), "old\n".repeat(5000));
        resources("{line: HOST/f, text: new}");
        assertThat(BuiltSuil.of("153c214c")
                        .run(SuilCommand.in(workspace(), folder), "apply", "--all", "--dry-run", "--out", "plan.json")
                        .all())
                .contains("too long to compare");
        assertThat(suil(0, "apply --all --dry-run")).contains("old +new");

        suil(0, "apply --plan plan.json --confirm");

        assertThat(file).content().endsWith("old\nnew\n");
    }
}
