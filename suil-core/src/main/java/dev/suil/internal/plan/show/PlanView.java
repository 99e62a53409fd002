package dev.suil.internal.plan.show;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepView;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import dev.suil.problem.Problem;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link NodePlan} of the API. */
public record PlanView(
        List<Step> steps,
        List<Step> resources,
        List<ModulePlan> modules,
        List<Leftover> leftovers,
        List<String> risks,
        List<Problem> problems,
        List<Problem> warnings,
        List<String> notes,
        List<String> forgotten,
        ShownPlan shown)
        implements NodePlan {

    /** @param plan what {@code shown} was made from. Only its operations stay unmasked */
    public static NodePlan of(SafeText safe, NodeWork plan, ShownPlan shown, List<Problem> warnings) {
        return new PlanView(
                StepView.of(shown.summary().shownRows()),
                shown.parts().stream().flatMap(part -> resources(part).stream()).toList(),
                modules(plan, shown),
                shown.leftovers().stream().map(PlannedLeftover::view).toList(),
                shown.riskTexts(),
                safe.all(plan.problems()),
                safe.all(warnings),
                safe.all(plan.notes()),
                safe.all(plan.forgotten().stream().map(String::valueOf).sorted().toList()),
                shown);
    }

    private static List<Step> resources(ShownPlan.Part part) {
        return part.resources().stream().map(one -> StepView.of(one.row())).toList();
    }

    private static List<ModulePlan> modules(NodeWork plan, ShownPlan shown) {
        Map<String, Deque<ShownPlan.Part>> parts = shown.parts().stream()
                .collect(Collectors.groupingBy(ShownPlan.Part::module, Collectors.toCollection(ArrayDeque::new)));
        Set<ResourceId> certain = plan.certain();
        List<ModulePlan> modules = new ArrayList<>();
        for (ModuleWork work : plan.modules()) {
            ShownPlan.Part part =
                    parts.getOrDefault(work.module(), new ArrayDeque<>()).poll();
            if (part != null) {
                modules.add(new ModuleView(
                        part.module(),
                        resources(part),
                        part.handlers().stream()
                                .map(one -> StepView.of(one.row()))
                                .toList(),
                        new ModuleWork(work.module(), work.resources(), work.mayRun(certain)).operations(),
                        part));
            }
        }
        return List.copyOf(modules);
    }

    private record ModuleView(
            String module, List<Step> resources, List<Step> handlers, List<Operation> operations, ShownPlan.Part part)
            implements ModulePlan {
        @JsonValue
        Map<String, @Nullable Object> toJava() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("module", module());
            json.put(
                    "resources",
                    part.resources().stream().map(ModuleView::toJava).toList());
            json.put(
                    "handlers", part.handlers().stream().map(ModuleView::toJava).toList());
            return json;
        }

        private static Map<String, @Nullable Object> toJava(ShownPlan.Change resource) {
            Map<String, @Nullable Object> json = resource.row().toJava();
            json.put("notifies", resource.notifies());
            json.put("risks", resource.row().step().risks());
            return json;
        }

        private static Map<String, @Nullable Object> toJava(ShownPlan.Handler handler) {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("handler", handler.handler().toString());
            json.put("operation", handler.operation());
            json.put("notified_by", handler.notifiedBy());
            json.put("pending", handler.pending());
            return json;
        }

        @Override
        public String toString() {
            return module();
        }
    }

    @Override
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(toJava(), json));
    }

    private void fields(JsonGenerator json) throws IOException {
        json.writeBooleanField("changes", !isEmpty());
        RecordJson.field(
                "modules",
                modules.stream().map(one -> ((ModuleView) one).toJava()).toList(),
                json);
        RecordJson.field("leftovers", shown.leftovers(), json);
        RecordJson.field("risks", risks(), json);
        RecordJson.field("forgotten", forgotten, json);
        RecordJson.field("notes", notes, json);
        ProblemsJson.write("problems", problems, json);
        ProblemsJson.write("warnings", warnings, json);
    }

    @Override
    public String toString() {
        Set<String> remarks = new LinkedHashSet<>();
        risks().forEach(risk -> remarks.add(Messages.text("PlanText.risk", risk)));
        remarks.addAll(notes);
        warnings.stream()
                .filter(warning -> notes.stream().noneMatch(note -> note.endsWith(warning.message())))
                .forEach(warning -> remarks.add(Messages.text("PlanText.warning", warning)));
        return PlanText.of(shown, problems, remarks);
    }
}
