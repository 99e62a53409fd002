package dev.suil.internal.module.declared;

import dev.suil.internal.step.ContentChange;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the items whose text has two lines that a tag has joined. A join in a text that no item gets does not matter. */
public final class JoinedLines {

    private JoinedLines() {}

    /** The joined lines in the items and handlers of a module, whatever its host has. */
    public static List<Problem> in(Desired module) {
        return module.joinedLines().stream()
                .filter(line -> module.resources().stream()
                                .anyMatch(item -> has(item.declared().fields().values(), line))
                        || module.handlers().values().stream().anyMatch(handler -> has(handler, line)))
                .map(JoinedLine::problem)
                .distinct()
                .toList();
    }

    /** The joined lines that {@code plan} would bring to its host. What the host has already blocks nothing. */
    public static Stream<JoinedLine> brought(List<Desired> modules, NodeWork plan) {
        return modules.stream()
                .flatMap(module -> module.joinedLines().stream()
                        .filter(line -> plan.modules().stream()
                                .filter(part -> part.module().equals(module.module()))
                                .anyMatch(part -> part.resources().stream().anyMatch(step -> brings(step, line))
                                        || part.handlers().stream()
                                                .flatMap(run -> Desired.handler(modules, run.handler()).stream())
                                                .anyMatch(handler -> has(handler, line)))));
    }

    private static boolean brings(PlannedResource step, JoinedLine line) {
        Map<String, Object> others = new HashMap<>(step.declared().fields());
        Object content = others.remove("content");
        return (!step.changes().isEmpty() && has(others.values(), line))
                || (content != null
                        && has(List.of(content), line)
                        && step.changes().stream().anyMatch(change -> lacks(change, line)));
    }

    private static boolean lacks(StepChange change, JoinedLine line) {
        ContentChange content = change.content();
        byte[] old = content == null ? null : content.view().from();
        return old == null
                ? change.aspect() == StepChange.Aspect.CONTENT || change.aspect() == StepChange.Aspect.CREATION
                : !line.isIn(new String(old, StandardCharsets.UTF_8));
    }

    private static boolean has(Desired.Handler handler, JoinedLine line) {
        Map<String, Object> fields = handler.fields();
        return fields != null && has(fields.values(), line);
    }

    private static boolean has(Collection<Object> fields, JoinedLine line) {
        return fields.stream()
                .map(value -> value instanceof Bytes bytes && bytes.isInMemory()
                        ? new String(bytes.toArray(), StandardCharsets.UTF_8)
                        : value.toString())
                .anyMatch(line::isIn);
    }
}
