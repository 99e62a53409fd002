package dev.suil.internal.module.declared;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Everything that a module declares for one node.
 *
 * @param resources in order
 * @param handlers the module's own handlers by name, in definition order; {@code reload X}, {@code restart X} and
 *     {@code reboot} are built in
 * @param rollsBack for the handlers that say so, whether their failure makes suil roll back
 * @param handlerFields the fields of the handlers that a {@code module.yaml} defines
 * @param timing when its handlers run
 * @param joinedLines the lines that tags have joined in any text that was rendered
 */
public record Declarations(
        List<DeclaredResource> resources,
        Map<String, Operation> handlers,
        Map<String, Boolean> rollsBack,
        Map<String, Map<String, Object>> handlerFields,
        List<LateItem> late,
        HandlerTiming timing,
        List<JoinedLine> joinedLines) {

    public Declarations(
            List<DeclaredResource> resources, Map<String, Operation> handlers, Map<String, Boolean> rollsBack) {
        this(resources, handlers, rollsBack, Map.of(), List.of(), HandlerTiming.USUAL, List.of());
    }

    public Declarations(List<DeclaredResource> resources, Map<String, Operation> handlers) {
        this(resources, handlers, Map.of());
    }

    public Declarations {
        rollsBack = Map.copyOf(rollsBack);
        handlerFields = Map.copyOf(handlerFields);
        resources = List.copyOf(resources);
        Map<String, Operation> all = new LinkedHashMap<>();
        for (DeclaredResource declared : resources) {
            if (declared.resource() instanceof PreparedResource prepared) {
                all.putAll(prepared.handlers());
            }
        }
        handlers.forEach(all::putIfAbsent);
        handlers = Collections.unmodifiableMap(all);
    }

    /** Returns a copy with {@code change} applied to each {@link PreparedResource}. */
    public Declarations withPrepared(UnaryOperator<PreparedResource> change) {
        List<DeclaredResource> all = new ArrayList<>();
        for (DeclaredResource declared : resources) {
            if (declared.resource() instanceof PreparedResource before) {
                PreparedResource now = change.apply(before);
                all.add(declared.with(now));
                now.followers().forEach(next -> all.add(ItemFields.declare(next, List.of(), declared.place())));
            } else {
                all.add(declared);
            }
        }
        return new Declarations(all, handlers, rollsBack, handlerFields, late, timing, joinedLines);
    }

    /** Returns a copy with only these resources, and the operations and the timing of its handlers. */
    public Declarations outline(List<DeclaredResource> others) {
        return new Declarations(others, handlers, Map.of(), Map.of(), List.of(), timing, List.of());
    }

    public Declarations with(List<JoinedLine> joined) {
        return new Declarations(resources, handlers, rollsBack, handlerFields, late, timing, joined);
    }
}
