package dev.suil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSecrets;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Sample;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Edits a workspace at random. Whatever a real dry run then finds on hosts that had the old workspace is in the diff,
 * which has neither their facts nor the key.
 */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
class DiffLawTest {

    private static final List<String> NODES = List.of("a", "b");
    private static final List<String> LAYERS =
            List.of("data/modules/m.yaml", "data/roles/web.yaml", "data/nodes/a.yaml", "data/nodes/b.yaml");

    /** Each can be in the module or not. */
    private static final List<String> ITEMS = List.of(
            "{file: '{{ root }}/value', content: '{{ one }}', notify: tell}",
            "{file: '{{ root }}/page', template: page}",
            "{file: '{{ root }}/copy', source: tree/copy, mode: '{{ two == \"x\" ? \"0600\" : \"0644\" }}'}",
            "{directory: '{{ root }}/tree', source: tree}",
            "{file: '{{ root }}/peers', content: '{{ peers | join(\",\") }}'}",
            "{file: '{{ root }}/secret', content: '{{ password }}'}",
            "{each: list, file: '{{ root }}/purged/{{ item }}', content: '{{ two }}'}",
            "{line: '{{ root }}/lines', text: 'two={{ two }}', match: '^two=', create: yes}",
            "{link: '{{ root }}/link', target: '{{ one }}'}",
            "{command: 'true', name: triggered, triggers: '{{ one }}'}",
            "{file: '{{ root }}/only', content: only, when: one == 'y'}");

    @TempDir
    Path scratch;

    private final WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
    private final Random random = new Random(Sample.seed() + 46L);
    private final Map<String, Map<String, String>> layers = new HashMap<>();
    private final Set<Integer> items = new TreeSet<>();
    private final Map<String, String> files =
            new HashMap<>(Map.of("templates/page", "{{ one }}", "files/tree/copy", "x"));
    private String comment = "";
    private boolean asking = true;
    private int versions;

    @Test
    void aDryRunFindsNothingThatTheDiffLacks() throws IOException {
        LAYERS.forEach(layer -> layers.put(layer, new TreeMap<>()));
        layer(0).putAll(Map.of("one", "x", "two", "x", "list", "!replace [p]", "password", secret()));
        IntStream.range(0, ITEMS.size()).forEach(items::add);
        int found = 0;
        try (EmbeddedNode a = EmbeddedNode.confined();
                EmbeddedNode b = EmbeddedNode.confined()) {
            List<EmbeddedNode> hosts = List.of(a, b);
            Path before = write(hosts);
            changes(before, false);
            for (int step = 0; step < Sample.size(10, 30); step++) {
                String edits = edit(step) + (random.nextBoolean() ? ", " + edit(random.nextInt(100)) : "");
                Path after = write(hosts);
                Set<String> changed = changes(after, true);
                WorkspaceDiff diff = WorkspaceDiff.of(Suil.open(before), Suil.open(after));
                assertThat(diff.problems()).isEmpty();
                assertThat(changed).as("%s: %s", edits, diff).allMatch(change -> isIn(diff, change));
                found += changed.size();
                if (!changed.isEmpty()) {
                    changes(after, false);
                }

                comment = "# " + step;
                moveAValue();
                before = write(hosts);
                assertThat(WorkspaceDiff.of(Suil.open(after), Suil.open(before)).differences())
                        .isEmpty();
            }
        }
        assertThat(found).isGreaterThan(10);
    }

    private static boolean isIn(WorkspaceDiff diff, String change) {
        String[] parts = change.split(" ", 3);
        return diff.differences().stream()
                .filter(one -> one.nodes().contains(parts[0]))
                .anyMatch(one -> one.subject().equals(parts[2])
                        || one.subject().equals("module asks") && parts[1].equals("asks"));
    }

    private Map<String, String> layer(int index) {
        return Objects.requireNonNull(layers.get(LAYERS.get(index)));
    }

    private String edit(int kind) throws IOException {
        String word = List.of("x", "y", "z").get(random.nextInt(3));
        int index = random.nextInt(LAYERS.size());
        switch (kind % 10) {
            case 0 -> layer(index).put("one", word);
            case 1 -> layer(index).put("two", word);
            case 2 -> layer(1 + index % 3).clear();
            case 3 -> files.put("templates/page", word + " {{ " + (random.nextBoolean() ? "one" : "two") + " }}");
            case 4 -> files.put("files/tree/" + (random.nextBoolean() ? "copy" : word), word + kind);
            case 5 -> layer(2 + index % 2).put("address", word + kind);
            case 6 -> layer(index).put("password", secret());
            case 7 -> layer(index).put("list", "!replace [" + word + (random.nextBoolean() ? ", p]" : "]"));
            case 8 -> asking = !asking;
            default -> {
                int item = random.nextInt(ITEMS.size());
                if (!items.remove(item)) {
                    items.add(item);
                }
            }
        }
        return "edit " + kind % 10;
    }

    /** From the role to the module's layer, which all nodes have too. */
    private void moveAValue() {
        List.of("one", "two")
                .forEach(name ->
                        Optional.ofNullable(layer(1).remove(name)).ifPresent(value -> layer(0).put(name, value)));
    }

    private String secret() throws IOException {
        return WorkspaceSecrets.of(scratch)
                .withRecipients(List.of(key.recipient()))
                .encrypt(("secret" + random.nextInt(3)).getBytes(StandardCharsets.UTF_8));
    }

    private Path write(List<EmbeddedNode> hosts) {
        TestWorkspace workspace = TestWorkspace.empty().common("lookups: workspace", comment);
        for (int i = 0; i < LAYERS.size(); i++) {
            List<String> lines = new ArrayList<>(List.of(comment, "m:", "  layer" + i + ": 1"));
            layer(i).forEach((name, value) -> lines.add("  " + name + ": " + value));
            if (i == 0) {
                lines.addAll(List.of(
                        "  address: none",
                        "  peers: !LOOKUP {field: m.address}",
                        "asks: {root: !REF '{m.root}', one: !REF '{m.one}'}"));
            } else if (i == 1) {
                lines.add(asking ? "modules: [m, asks]" : "modules: [m]");
            } else {
                lines.addAll(List.of("  root: " + hosts.get(i - 2).root(), "role: web", "deployment:"));
                hosts.get(i - 2).deployment().forEach((name, value) -> lines.add("  " + name + ": '" + value + "'"));
            }
            workspace = workspace.file(LAYERS.get(i), lines.toArray(String[]::new));
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            workspace = workspace.module("m", file.getKey(), file.getValue());
        }
        return workspace
                .module(
                        "m",
                        "module.yaml",
                        comment,
                        "handlers: {tell: {command: 'true'}}",
                        "resources:",
                        "  - {directory: '{{ root }}/purged', purge: yes}",
                        items.stream().map(item -> "  - " + ITEMS.get(item)).collect(Collectors.joining("\n")))
                .module(
                        "asks",
                        "module.yaml",
                        comment,
                        "facts: {kind: {command: echo rare}}",
                        "resources: [{file: '{{ root }}/asked', content: '{{ one }}', when: facts.kind == 'rare'}]")
                .writeTo(scratch.resolve("v" + versions++));
    }

    /** Each change as its node, module and resource. */
    private Set<String> changes(Path workspace, boolean dryRun) {
        Set<String> changes = ConcurrentHashMap.newKeySet();
        RunSettings settings = RunSettings.defaults()
                .withDryRun(dryRun)
                .withAgeKeys(List.of(key.identity()))
                .withParallel(NODES.size());
        OpenWorkspace opened = Suil.open(workspace, WorkspaceOptions.defaults().withState(scratch.resolve("state")));
        RunResult result = SuilRun.of(opened, Run.all(), settings).apply(event -> {
            if (event instanceof RunEvent.ResourcePlanned planned
                    && !planned.step().undecided()) {
                changes.add(planned.node() + " " + planned.module() + " " + planned.resource());
            }
        });
        assertThat(result.failures()).isEmpty();
        return changes;
    }
}
