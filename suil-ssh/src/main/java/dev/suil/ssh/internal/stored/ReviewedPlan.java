package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Run;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.settings.RunSetup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A saved plan as the API shows it.
 *
 * @param causes the exceptions of a program's own code, by the node that they failed
 */
public record ReviewedPlan(StoredPlan file, Map<String, Throwable> causes) implements SavedPlan {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static ReviewedPlan fromJava(Map<String, Object> json) throws IOException {
        return PlanFile.read(RecordJson.line(json).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<PlannedNode> nodes() {
        return file.nodes().stream().map(this::view).toList();
    }

    @Override
    public Optional<PlannedNode> node(String name) {
        return file.node(name).map(this::view);
    }

    private PlannedNode view(StoredNode node) {
        return StoredNodeView.of(node, file.rows(node).shownRows(), failure(node));
    }

    private Optional<RunResult.Failure> failure(StoredNode node) {
        return Optional.ofNullable(node.message())
                .map(message -> EndedRun.Failed.stored(message, null, node.code(), causes.get(node.name())));
    }

    @Override
    public Map<String, RunResult.Failure> failures() {
        Map<String, RunResult.Failure> failures = new LinkedHashMap<>();
        file.nodes().forEach(node -> failure(node).ifPresent(failure -> failures.put(node.name(), failure)));
        return Collections.unmodifiableMap(failures);
    }

    @Override
    public boolean ok() {
        return failures().isEmpty() && (!file.nodes().isEmpty() || file.run().containsKey("shard"));
    }

    @Override
    public boolean changes() {
        return file.nodes().stream().anyMatch(node -> node.message() == null && !node.isEmpty());
    }

    @Override
    public List<String> warnings() {
        return file.warnings();
    }

    @Override
    public Optional<String> commit() {
        return Optional.ofNullable(file.commit());
    }

    @Override
    public SavedPlan only(Collection<String> names) {
        Set<String> kept = Set.copyOf(names);
        Set<String> left = file.nodes().stream().map(StoredNode::name).collect(Collectors.toCollection(HashSet::new));
        for (String name : names) {
            if (!left.contains(name)) {
                throw new IllegalArgumentException(Messages.text("ReviewedPlan.noNode", name)
                        + Suggest.nearest(name, left)
                                .map(near -> "; " + Messages.text("Suggest.didYouMean", near))
                                .orElse(""));
            }
        }
        left.removeAll(kept);
        Map<String, PlanSummary> steps = new LinkedHashMap<>(file.steps());
        steps.keySet().retainAll(kept);
        return new ReviewedPlan(
                file.with(
                        file.nodes().stream()
                                .filter(node -> kept.contains(node.name()))
                                .toList(),
                        // The warning about one node starts with its name.
                        file.warnings().stream()
                                .filter(warning -> !left.contains(warning.split(": ", 2)[0]))
                                .toList(),
                        steps),
                causes);
    }

    @Override
    public boolean fromThisVersion() {
        return PlanFile.otherVersion(file).isEmpty();
    }

    @Override
    public Run selected() {
        return file.selected();
    }

    @Override
    public Run applied() {
        return file.applied();
    }

    @Override
    public RunSettings settings(RunSettings others) {
        return RunSetup.of(
                        file.modules().isEmpty()
                                ? others.withAllModules()
                                : others.withModules(Set.copyOf(file.modules())))
                .withPlan(this)
                .withForce(file.force())
                .withPrune(file.prune())
                .withPruneAnyway(file.pruneAnyway())
                .withHandlersLater(file.handlers().equals("later"));
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> RecordJson.fields(file, json));
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(file, json));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReviewedPlan that && file.equals(that.file);
    }

    @Override
    public int hashCode() {
        return file.hashCode();
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
