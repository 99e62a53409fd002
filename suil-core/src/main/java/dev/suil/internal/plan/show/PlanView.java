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
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link NodePlan} of the API. */
public final class PlanView implements NodePlan {

    private final ShownPlan shown;
    private final List<ModulePlan> modules = new ArrayList<>();
    private final List<String> forgotten;
    private final List<Problem> problems;
    private final List<Problem> warnings;
    private final List<String> notes;

    /** @param plan what {@code shown} was made from. Only its operations stay unmasked */
    public PlanView(SafeText safe, NodeWork plan, ShownPlan shown, List<Problem> warnings) {
        this.shown = shown;
        this.forgotten =
                safe.all(plan.forgotten().stream().map(String::valueOf).sorted().toList());
        this.problems = safe.all(plan.problems());
        this.warnings = safe.all(warnings);
        this.notes = safe.all(plan.notes());
        Map<String, Deque<ShownPlan.Part>> parts = shown.parts().stream()
                .collect(Collectors.groupingBy(ShownPlan.Part::module, Collectors.toCollection(ArrayDeque::new)));
        Set<ResourceId> certain = plan.certain();
        for (ModuleWork work : plan.modules()) {
            ShownPlan.Part part =
                    parts.getOrDefault(work.module(), new ArrayDeque<>()).poll();
            if (part != null) {
                modules.add(new ModuleView(
                        part, new ModuleWork(work.module(), work.resources(), work.mayRun(certain)).operations()));
            }
        }
    }

    private record ModuleView(ShownPlan.Part part, List<Operation> operations) implements ModulePlan {
        @Override
        public String module() {
            return part.module();
        }

        @Override
        public List<Step> resources() {
            return StepView.of(
                    part.resources().stream().map(ShownPlan.Change::row).toList());
        }

        @Override
        public List<Step> handlers() {
            return StepView.of(
                    part.handlers().stream().map(ShownPlan.Handler::row).toList());
        }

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
    public List<Step> steps() {
        return StepView.of(shown.summary().shownRows());
    }

    @Override
    public List<Step> resources() {
        return StepView.of(shown.parts().stream()
                .flatMap(part -> part.resources().stream().map(ShownPlan.Change::row))
                .toList());
    }

    @Override
    public List<ModulePlan> modules() {
        return Collections.unmodifiableList(modules);
    }

    @Override
    public List<NodePlan.Leftover> leftovers() {
        return shown.leftovers().stream().map(PlannedLeftover::view).toList();
    }

    @Override
    public List<String> risks() {
        return shown.riskTexts();
    }

    @Override
    public List<Problem> problems() {
        return problems;
    }

    @Override
    public List<Problem> warnings() {
        return warnings;
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    @Override
    public boolean isEmpty() {
        return shown.summary().steps().isEmpty();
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
        json.writeArrayFieldStart("modules");
        for (ModulePlan module : modules) {
            RecordJson.write(((ModuleView) module).toJava(), json);
        }
        json.writeEndArray();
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
        notes.forEach(note -> remarks.add(note));
        warnings.stream()
                .filter(warning -> notes.stream().noneMatch(note -> note.endsWith(warning.message())))
                .forEach(warning -> remarks.add(Messages.text("PlanText.warning", warning)));
        return PlanText.of(shown, problems, remarks);
    }
}
