package dev.suil.internal.plan;

import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedChange;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.WholeContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.UnknownField;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A plan as plain maps and lists, with the names of a dry run's events. It has no scripts, inputs or secrets. */
public final class PlanJson {

    private PlanJson() {}

    public static Map<String, @Nullable Object> of(NodeWork plan) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("changes", !plan.isEmpty());
        json.put("modules", plan.modules().stream().map(PlanJson::of).toList());
        json.put("leftovers", plan.leftovers());
        json.put("forgotten", sorted(plan.forgotten()));
        json.put("notes", plan.notes());
        json.putAll(JsonTrees.object(out -> {
            ProblemsJson.write("problems", plan.problems(), out);
            ProblemsJson.write("warnings", plan.warnings(), out);
        }));
        return json;
    }

    public static Map<String, @Nullable Object> of(ModuleWork module) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("module", module.module());
        json.put("resources", module.resources().stream().map(PlanJson::of).toList());
        json.put("handlers", module.handlers().stream().map(PlanJson::of).toList());
        return json;
    }

    public static Map<String, @Nullable Object> of(PlannedResource resource) {
        Map<String, @Nullable Object> json = of(resource.declared());
        json.put(
                "changes",
                Step.of(resource).changes().stream()
                        .map(change -> of(new PlannedChange(change.view(), change.secret()), change.disclosure()))
                        .toList());
        json.put(
                "operations",
                resource.operations().stream().map(Operation::summary).toList());
        json.put(
                "notifies",
                resource.notifies().stream().map(HandlerRef::toString).toList());
        json.put("undecided", resource.undecided());
        json.put("risks", resource.risks());
        return json;
    }

    public static Map<String, @Nullable Object> of(DeclaredResource declared) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("resource", declared.resource().id().toString());
        if (declared.title() != null) {
            json.put("title", declared.title());
        }
        json.put("place", Objects.toString(declared.place(), null));
        return json;
    }

    public static Map<String, @Nullable Object> of(PlannedHandler handler) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("handler", handler.handler().toString());
        json.put("operation", handler.operation().summary());
        json.put("notified_by", sorted(handler.notifiedBy()));
        json.put("pending", handler.pending());
        return json;
    }

    public static Map<String, @Nullable Object> of(PlannedChange planned) {
        return of(planned, Disclosure.PUBLIC);
    }

    private static Map<String, @Nullable Object> of(PlannedChange planned, Disclosure disclosure) {
        Change shown = planned.secret() ? null : planned.change();
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("what", planned.change().what());
        json.put("from", shown instanceof Change.Attribute attribute ? attribute.from() : null);
        json.put("to", shown instanceof Change.Attribute attribute ? attribute.to() : null);
        json.put(
                "diff",
                shown instanceof WholeContent content ? PrivateDiff.of(ContentDiff.whole(content), disclosure) : null);
        json.put("secret", planned.secret());
        return json;
    }

    private static List<String> sorted(Collection<?> items) {
        return items.stream().map(String::valueOf).sorted().toList();
    }

    /** The value of a resource's field as plain maps and lists. Content appears as its digest. */
    public static Object field(String name, Object value) {
        if (value instanceof UnknownField unknown) {
            return Map.of("unknown", unknown.reason());
        } else if (value instanceof Map<?, ?> map) {
            Map<String, Object> entries = new LinkedHashMap<>();
            map.forEach((key, one) ->
                    entries.put(key.toString(), field(name.isEmpty() ? key.toString() : name + "." + key, one)));
            return entries;
        } else if (value instanceof List<?> items) {
            return items.stream().map(one -> field(name, one)).toList();
        } else if (!(value instanceof Boolean) && PlainSecretMask.hidesField(name)) {
            return Redactor.MARK;
        } else if (value instanceof Bytes content) {
            return "sha256:" + content.sha256();
        }
        return value instanceof String text ? PlainSecretMask.of(text) : value;
    }
}
