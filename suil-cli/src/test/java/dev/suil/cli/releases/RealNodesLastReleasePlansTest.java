package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.history.WrittenEdit;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The last release saves a plan for each written edit, and this one applies it. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = "web-01",
        programs = {"git", "mvn"},
        packages = "curl fail2ban git htop logrotate nftables nginx python3-systemd redis restic sqlite3 sudo")
final class RealNodesLastReleasePlansTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @BeforeAll
    static void prepareHost() {
        WrittenEdit.prepare(RealNodes.of(HOST), HOST);
    }

    static List<WrittenEdit> edits() throws IOException {
        return WrittenEdit.in("edits.txt").stream()
                .filter(edit -> !edit.parts().containsKey("fails"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "edits", few = 3)
    void edits(WrittenEdit edit) throws IOException {
        ExampleSite site = WrittenEdit.site(nodes, HOST, scratch, edit.side("sh", ' '));
        edit.write(site, '-');
        withRelease(site, "apply --all --confirm");
        edit.write(site, '+');
        withRelease(site, "apply --all --prune --dry-run --out plan.json");

        Differences differences = new Differences();
        if (differences.succeeds(site.suil(), "apply", "--plan", "plan.json", "--confirm")) {
            differences.succeeds(site.suil(), "apply", "--all", "--prune", "--dry-run", "--detailed-exit-code");
        }

        differences.assertNone(edit);
    }

    private static void withRelease(ExampleSite site, String arguments) {
        SuilCommand.Result result = BuiltSuil.oldSide().run(site.suil(), arguments.split(" ", -1));
        assertThat(result.exit()).as("%s%n%s", arguments, result.all()).isZero();
    }
}
