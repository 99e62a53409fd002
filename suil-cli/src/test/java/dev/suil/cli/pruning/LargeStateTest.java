package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host does not lose its state because that is large or damaged. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class LargeStateTest extends PruningHost {

    private static final String LEAVER = "{file: HOST/leaver, content: a}";

    @Test
    void ledgerAboveTwelveMebibytesStillPrunes() throws IOException {
        resources(LEAVER);
        apply();
        addToLedger(4_000, 3_500);
        assertThat(Files.size(state())).isGreaterThan(13 << 20);
        resources();

        assertThat(prune()).doesNotContain("damaged");

        assertThat(host.resolve("leaver")).doesNotExist();
        assertThat(Files.size(state())).isGreaterThan(13 << 20);
    }

    @Test
    void stateAboveTheLimitGainsNothingAndCanStillShrink() throws IOException {
        resources(LEAVER);
        apply();
        addToLedger(500, 90_000);
        resources(LEAVER, "{file: HOST/new, content: a}");

        assertThat(suil(1, "apply --all --confirm")).contains("502 resources", "the limit is 128 MiB", "'sync: yes'");
        assertThat(host.resolve("new")).doesNotExist();

        resources();
        prune();
        assertThat(host.resolve("leaver")).doesNotExist();
    }

    @Test
    void damagedStateIsKeptAsACopy() throws IOException {
        resources(LEAVER);
        apply();
        String damaged = Files.readString(state()).substring(0, 100);
        Files.writeString(state(), damaged);
        resources(LEAVER, "{file: HOST/new, content: a}");

        suil(0, "apply --all --dry-run");
        assertThat(copies()).isEmpty();
        String output = apply();

        assertThat(copies()).singleElement().satisfies(copy -> {
            assertThat(copy).hasContent(damaged);
            assertThat(output).contains("keeps it as " + copy.getFileName());
        });
        assertThat(apply()).doesNotContain("damaged");
    }

    @Test
    void missingOrIntactStateLeavesNoCopy() throws IOException {
        resources(LEAVER);
        apply();
        resources();
        prune();

        assertThat(copies()).isEmpty();
    }

    @Test
    void planAndRecordWithAVeryLongNameOpen() throws IOException {
        String command = "true " + "x".repeat(60_000);
        resources(
                "{assert: " + command + ", command: 'true'}",
                "{command: 'touch HOST/ran; " + command + "', creates: HOST/ran}");
        suil(0, "apply --all --dry-run --out HOST/plan.json");

        suil(0, "apply --plan HOST/plan.json --confirm");

        assertThat(host.resolve("ran")).exists();
        assertThat(apply()).contains("nothing to do").doesNotContain("damaged");
        assertThat(suil(0, "runs show --json")).contains(command);
    }

    @Test
    void factThatCouldNotBeReadAgainCostsNoOtherFact() throws IOException {
        Files.writeString(host.resolve("deep"), "[".repeat(300) + "]".repeat(300));
        module("m", "{resources: [], facts: {deep: {command: cat HOST/deep, output: json}, id: {command: echo kept}}}");
        write("data/roles/web.yaml", "{modules: [m], m: {ids: !LOOKUP {fact: m.id, self: include}}}");

        assertThat(suil(0, "facts --all")).contains("the fact m.deep is too large");

        assertThat(suil(0, "config --node a")).contains("kept");
    }

    /** Adds objects of another workspace, which a run neither reads nor prunes. */
    private void addToLedger(int count, int length) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode state = (ObjectNode) json.readTree(state().toFile());
        ObjectNode group = ((ArrayNode) state.at("/applied/groups")).addObject();
        ArrayNode things =
                group.put("module", "site").put("workspace", "theirs").putArray("things");
        for (int i = 0; i < count; i++) {
            ObjectNode thing = things.addObject().put("key", "command " + i + "x".repeat(length));
            thing.putArray("removal").add("none");
        }
        json.writeValue(state().toFile(), state);
    }

    private Path state() {
        return host.resolve("var/lib/suil/state.json");
    }

    private List<Path> copies() throws IOException {
        try (Stream<Path> files = Files.list(state().getParent())) {
            return files.filter(file -> file.toString().contains("state.json.damaged"))
                    .toList();
        }
    }
}
