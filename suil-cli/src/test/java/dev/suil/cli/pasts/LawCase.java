package dev.suil.cli.pasts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.types.TypeSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A file in {@code nodes/laws}: a host with a past, and the applies that it gets.
 *
 * @param releases the releases that it concerns; empty for bookworm and trixie
 * @param packages the clients to install first
 * @param pasts the scripts in {@code suil-testkit/nodes/pasts} to run
 * @param works what works on the host before the first step
 */
record LawCase(List<String> releases, List<String> packages, List<String> pasts, Probe works, List<Step> steps) {

    static final Path FILES = Path.of("src/test/resources/nodes/laws");

    /**
     * Scripts that ask real clients: a string for the host, or a mapping with these two keys. They run with {@code -e}.
     *
     * @param outside runs on this machine, with {@code $NODE}, {@code $ADDRESS} and {@code $SSH_CONFIG}
     */
    record Probe(String inside, String outside) {}

    /**
     * One apply.
     *
     * @param before a script for the host
     * @param files files to write into the workspace. The key {@code role} gives the role's file
     * @param plan texts that the dry run prints
     * @param reviewed whether it applies the saved plan of the dry run
     * @param exit the exit code of the apply
     * @param says texts that the apply prints
     * @param hides texts that neither prints
     * @param works replaces what worked before, which needs a {@code plan} that says so; null to keep it
     * @param holds the declared behaviour, which later failures must leave intact; null to keep it
     */
    record Step(
            String before,
            Map<String, String> files,
            List<String> plan,
            boolean reviewed,
            int exit,
            List<String> says,
            List<String> hides,
            @Nullable Probe works,
            @Nullable Probe holds) {}

    static LawCase read(String name) throws IOException {
        Map<String, Node> file = TypeSteps.read(Files.readString(FILES.resolve(name + ".yaml")));
        assertThat(Set.of("releases", "packages", "pasts", "works", "steps")).containsAll(file.keySet());
        return new LawCase(
                TypeSteps.list(file, "releases"),
                TypeSteps.list(file, "packages"),
                TypeSteps.list(file, "pasts"),
                Objects.requireNonNullElse(probe(file, "works"), new Probe("", "")),
                ((SequenceNode) Objects.requireNonNull(file.get("steps")))
                        .getValue().stream().map(LawCase::step).toList());
    }

    private static Step step(Node node) {
        Map<String, Node> step = TypeSteps.mapping(node);
        assertThat(Set.of("before", "role", "files", "plan", "reviewed", "exit", "says", "hides", "works", "holds"))
                .containsAll(step.keySet());
        Map<String, String> files = new TreeMap<>();
        Node role = step.get("role");
        if (role != null) {
            files.put("data/roles/server.yaml", text(role));
        }
        if (step.get("files") instanceof MappingNode more) {
            Map<String, Node> all = TypeSteps.mapping(more);
            all.forEach((path, content) ->
                    files.put(path, content instanceof MappingNode ? text(content) : TypeSteps.scalar(all, path)));
        }
        List<String> plan = TypeSteps.list(step, "plan");
        assertThat(!step.containsKey("works") || !plan.isEmpty())
                .as("the dry run says what stops working")
                .isTrue();
        return new Step(
                TypeSteps.scalar(step, "before"),
                files,
                plan,
                TypeSteps.scalar(step, "reviewed").equals("yes"),
                step.containsKey("exit") ? Integer.parseInt(TypeSteps.scalar(step, "exit")) : 0,
                TypeSteps.list(step, "says"),
                TypeSteps.list(step, "hides"),
                probe(step, "works"),
                probe(step, "holds"));
    }

    private static @Nullable Probe probe(Map<String, Node> parent, String key) {
        if (parent.get(key) instanceof MappingNode both) {
            Map<String, Node> scripts = TypeSteps.mapping(both);
            assertThat(Set.of("inside", "outside")).containsAll(scripts.keySet());
            return new Probe(TypeSteps.scalar(scripts, "inside"), TypeSteps.scalar(scripts, "outside"));
        }
        return parent.containsKey(key) ? new Probe(TypeSteps.scalar(parent, key), "") : null;
    }

    private static String text(Node node) {
        DumpSettings settings = DumpSettings.builder().build();
        return new Present(settings)
                .emitToString(new Serialize(settings).serializeOne(node).iterator());
    }
}
