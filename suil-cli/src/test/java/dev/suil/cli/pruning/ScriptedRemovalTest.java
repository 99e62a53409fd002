package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ForeignJar;
import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pruning of a custom type whose server can be down. Its client fails with status 1 for everything. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
final class ScriptedRemovalTest extends PruningHost {

    private static final String TYPE = """
        package acme;
        import dev.suil.resource.*;
        import java.util.*;

        @Description("A queue.")
        public record QueueType(String path) implements ResourceType, Resource {
            private Fact<?, Boolean> fact() {
                return HostChecks.succeeds(new Command(List.of("grep", "-qx", "7", path), false));
            }
            public ResourceId id() { return new ResourceId("queue", path); }
            public Set<Fact<?, ?>> reads() { return Set.of(fact()); }
            public Footprint footprint() {
                return Footprint.of(Claim.of("queue", path)
                        .saved(Backup.script("save() { cat $1 >$saved || :; }; restore() { cat $saved >$1; }", path))
                        .removed(Removal.script("exists() { test -e $1.up || { echo oops >&2; return 1; };"
                                + " test -e $1 || { echo none >&2; return 1; }; }; remove() { rm $1; }", path)));
            }
            public Plan plan(Facts facts, boolean force) {
                return facts.get(fact()) && !force ? Plan.nothing() : new Plan(
                        List.of(new Change.Attribute("limit", null, "7")),
                        List.of(Operation.of("set", "echo 7 >" + path)),
                        Map.of(fact(), true));
            }
        }
        """;

    @BeforeEach
    void type() throws IOException {
        write("modules/m/requires.yaml", "[types]");
        write("modules/types/README.md", "Types.");
        ForeignJar.write(
                workspace().resolve("modules/types/types.jar"),
                folder,
                Map.of("QueueType", TYPE),
                List.of(List.of("dev.suil.resource.ResourceType", "acme.QueueType")));
    }

    @Test
    void thingThatWasFoundAfterItsServerStartedStays() throws IOException {
        Files.writeString(host.resolve("q"), "5");
        String server = "{file: [HOST/q.up, HOST/new.up], content: x}";
        resources(server, "{queue: [HOST/q, HOST/new]}");
        apply();
        resources(server);

        assertThat(prune()).contains("cannot take back its changes");

        assertThat(host.resolve("q")).hasContent("7");
        assertThat(host.resolve("new")).doesNotExist();
    }

    @Test
    void leftoverStaysListedWhileItsServerIsDown() throws IOException {
        created();
        Files.delete(host.resolve("q.up"));
        assertThat(prune()).contains("queue HOST/q (stays: suil could not read it");
        Files.createFile(host.resolve("q.up"));

        prune();

        assertThat(host.resolve("q")).doesNotExist();
        assertThat(apply()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void leftoverThatWasDeletedByHandIsForgotten() throws IOException {
        created();
        Files.delete(host.resolve("q"));

        assertThat(apply()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void prunedThingReturnsAfterAFailedApply() throws IOException {
        Files.createFile(host.resolve("q.up"));
        String handlers = "handlers: {start: {command: 'test -e HOST/q', go_back: yes}}\n";
        module("m", handlers + "resources: [{queue: HOST/q, notify: start}]");
        apply();
        module("m", handlers + "resources: []");

        String output = suil(1, "apply --all --confirm --prune");

        assertThat(host.resolve("q")).as(output).hasContent("7");
    }

    private void created() throws IOException {
        Files.createFile(host.resolve("q.up"));
        resources("{queue: HOST/q}");
        apply();
        resources();
    }
}
