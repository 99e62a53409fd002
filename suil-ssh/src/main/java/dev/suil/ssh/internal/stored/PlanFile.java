package dev.suil.ssh.internal.stored;

import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a saved plan. One that another version saved can be shown, but not applied. */
public final class PlanFile {

    private record Steps(@Nullable Map<String, PlanSummary> steps) {}

    private PlanFile() {}

    /** @throws IOException if {@code json} is not a plan, or has a newer format than this version reads */
    public static ReviewedPlan read(byte[] json) throws IOException {
        StoredFormat format = StoredFormat.of(json);
        if (format.isNewer()) {
            throw new IOException(format.refusal(Messages.text("PlanFile.plan")).message());
        }
        StoredPlan plan = StoredJson.read(json, StoredPlan.class);
        if (plan == null || plan.run() == null || RunJson.read(plan.run()).isEmpty()) {
            throw new IOException(Messages.text("PlanFile.noRun"));
        } else if (!"now".equals(plan.handlers()) && !"later".equals(plan.handlers())) {
            throw new IOException(Messages.text("PlanFile.invalidHandlers"));
        }
        Map<String, PlanSummary> steps = new LinkedHashMap<>(steps(json));
        plan.nodes().forEach(node -> steps.computeIfAbsent(node.name(), any -> PlainSteps.of(node)));
        Stream<String> ids = plan.nodes().stream()
                .flatMap(node -> Stream.concat(
                        node.resources().stream().map(StoredNode.Resource::resource),
                        node.leftovers().stream().map(PlannedLeftover::name)));
        return new ReviewedPlan(
                StoredJson.masked(json, ids, plan.with(plan.nodes(), plan.warnings(), steps)), Map.of());
    }

    /** Says that another version saved the plan; empty if this version did. */
    public static Optional<String> otherVersion(StoredPlan plan) {
        StoredFormat format = new StoredFormat(plan.format(), plan.suil());
        return format.equals(StoredFormat.CURRENT)
                ? Optional.empty()
                : Optional.of(Messages.text("PlanFile.otherVersion", format.writer(), StoredFormat.VERSION));
    }

    /** Steps that this version cannot read count as missing. */
    private static Map<String, PlanSummary> steps(byte[] json) {
        try {
            return Objects.requireNonNullElse(StoredJson.read(json, Steps.class).steps(), Map.of());
        } catch (IOException e) {
            return Map.of();
        }
    }
}
