package dev.suil.internal.diff;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.internal.types.remark.Remark;
import dev.suil.resource.ResourceId;
import dev.suil.resource.UnknownField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two versions of what one module declares for a host. The differences have no causes, nodes, handlers and risks yet. */
record ResourceComparison(String module, boolean ready) {

    /** The name of the detail that says which edits a host with the old data does not get. See {@link UnreadableFields}. */
    static final String NO_EFFECT = "on a used host";

    private static final List<ChangeRow> UNDECLARED = List.of(ChangeRow.of("declared", "yes", "no", null));

    List<FoundDifference> of(ComparedModule compared, Declarations before, Declarations after) {
        List<FoundDifference> differences = new ArrayList<>();
        compared.now().forEach((name, now) -> {
            List<DeclaredResource> was = new ArrayList<>(compared.old(name));
            List<DeclaredResource> is = new ArrayList<>();
            // A module can declare one object several times.
            for (DeclaredResource one : now) {
                if (!removeSame(was, one)) {
                    is.add(one);
                }
            }
            for (int i = 0; i < Math.max(was.size(), is.size()); i++) {
                differences.addAll(
                        i < is.size()
                                ? changed(i < was.size() ? was.get(i) : null, is.get(i))
                                : List.of(removed(was.get(i), FoundDifference.Kind.CHANGED)));
            }
        });
        compared.old().forEach((name, gone) -> {
            if (compared.now(name).isEmpty()) {
                differences.add(removed(gone.get(0), FoundDifference.Kind.REMOVED));
            }
        });
        List<ChangeRow> order = ResourceFields.details(
                Map.of("order", order(before, after), "only", only(before)),
                Map.of("order", order(after, before), "only", only(after)));
        if (!order.isEmpty()) {
            differences.add(difference(FoundDifference.Kind.CHANGED, "order of " + module, order));
        }
        differences.addAll(handlers(before, after));
        return differences;
    }

    private List<FoundDifference> handlers(Declarations before, Declarations after) {
        Set<String> names = new LinkedHashSet<>(after.handlers().keySet());
        names.addAll(before.handlers().keySet());
        Stream.concat(before.resources().stream(), after.resources().stream()).forEach(one -> {
            if (one.resource() instanceof PreparedResource prepared) {
                names.removeAll(prepared.handlers().keySet()); // they follow from its fields
            }
        });
        List<FoundDifference> differences = new ArrayList<>();
        for (String name : names) {
            Map<String, Object> old = ResourceFields.of(before, name);
            Map<String, Object> now = ResourceFields.of(after, name);
            if (!old.equals(now)) {
                FoundDifference.Kind kind = old.isEmpty() ? FoundDifference.Kind.ADDED : FoundDifference.Kind.CHANGED;
                differences.addAll(byCertainty(
                        difference(
                                kind, "handler " + name, now.isEmpty() ? UNDECLARED : ResourceFields.details(old, now)),
                        old,
                        now));
            }
        }
        return differences;
    }

    /** Moves the unknown fields of a difference to a second one, which has their reason as its doubt. */
    private List<FoundDifference> byCertainty(FoundDifference whole, Map<String, Object> old, Map<String, Object> now) {
        List<ChangeRow> known = new ArrayList<>();
        List<ChangeRow> unknown = new ArrayList<>();
        String doubt = null;
        for (ChangeRow detail : whole.details()) {
            Object value = now.get(detail.what()) instanceof UnknownField is ? is : old.get(detail.what());
            if (value instanceof UnknownField field) {
                doubt = field.reason();
                unknown.add(detail);
            } else {
                known.add(detail);
            }
        }
        if (doubt == null) {
            return List.of(whole);
        } else if (known.isEmpty()) {
            return List.of(whole.doubted(doubt));
        }
        return List.of(
                difference(whole.kind(), whole.subject(), known),
                difference(whole.kind(), whole.subject(), unknown).doubted(doubt));
    }

    /** A line for each resource that both versions have, and for each place among them where the handlers run. */
    private static String order(Declarations own, Declarations other) {
        Set<ResourceId> waiting = other.resources().stream()
                .map(one -> one.resource().id())
                .collect(Collectors.toCollection(HashSet::new));
        StringBuilder order = new StringBuilder();
        boolean handlers = false;
        for (DeclaredResource one : own.resources()) {
            if (point(one).isPresent()) {
                handlers = true;
            } else if (waiting.remove(one.resource().id())) {
                order.append(handlers && !order.isEmpty() ? "run_handlers\n" : "")
                        .append(one.resource().id())
                        .append('\n');
                handlers = false;
            }
        }
        own.timing()
                .order()
                .forEach(name -> order.append("handler ").append(name).append('\n'));
        return order + (own.timing().deferred() ? "defer_handlers\n" : "");
    }

    /** The handlers that each {@code run_handlers} names. */
    private static String only(Declarations own) {
        return own.resources().stream()
                .flatMap(one -> point(one).stream())
                .map(point -> String.join(", ", point.only()))
                .filter(names -> !names.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static Optional<RunHandlers> point(DeclaredResource one) {
        return one.resource() instanceof RunHandlers point ? Optional.of(point) : Optional.empty();
    }

    static boolean isSame(DeclaredResource one, DeclaredResource other) {
        // Other words can declare the same resource, and equal records can come from two class loaders.
        return one.resource().equals(other.resource())
                        && isKnown(one)
                        && isKnown(other)
                        && ResourceFields.options(one).equals(ResourceFields.options(other))
                || ResourceFields.of(one).equals(ResourceFields.of(other))
                        && keys(one).equals(keys(other));
    }

    /** A file takes its content as it is, also with unknown parts. A type is built without its other unknown fields. */
    static boolean isKnown(DeclaredResource declared) {
        return declared.fields() instanceof ItemFields
                || ResourceFields.of(declared).values().stream().noneMatch(UnknownField.class::isInstance);
    }

    /** The keys of each mapping, in order. A type can write them into a file in that order. */
    private static Map<String, Object> keys(DeclaredResource declared) {
        Map<String, Object> keys = new LinkedHashMap<>();
        declared.fields().forEach((name, value) -> {
            if (value instanceof Map<?, ?> map) {
                keys.put(name, List.copyOf(map.keySet()));
            }
        });
        return keys;
    }

    private static boolean removeSame(List<DeclaredResource> among, DeclaredResource one) {
        for (Iterator<DeclaredResource> each = among.iterator(); each.hasNext(); ) {
            if (isSame(each.next(), one)) {
                each.remove();
                return true;
            }
        }
        return false;
    }

    /** Each package counts alone, so that a longer list is no removal of the shorter one. */
    static List<DeclaredResource> singles(DeclaredResource declared) {
        return declared.resource() instanceof Forecastable own ? own.singles(declared) : List.of(declared);
    }

    List<FoundDifference> changed(@Nullable DeclaredResource before, DeclaredResource after) {
        ResourceId id = after.resource().id();
        boolean goes = StepSummaries.isAbsent(after) && (before == null || !StepSummaries.isAbsent(before));
        Map<String, Object> old = before == null ? new HashMap<>() : ResourceFields.of(before);
        Map<String, Object> now = ResourceFields.of(after);
        List<ChangeRow> details = new ArrayList<>();

        if (before == null) {
            now.remove("notify");

            now.remove(id.type(), List.of(id.name()));
            if (now.get(id.type()) instanceof String name
                    && id.name().startsWith(name)
                    && !id.type().equals("command")) {
                now.remove(id.type());
            }
            now.remove(id.type(), id.name());
        }
        if (goes) {
            details.add(ChangeRow.of("state", before == null ? null : "present", "absent", null));
            old.keySet().retainAll(now.keySet());
        }
        details.addAll(
                before != null && !goes && old.equals(now)
                        ? ResourceFields.details(keys(before), keys(after))
                        : ResourceFields.details(old, now));
        FoundDifference.Kind kind = goes
                ? FoundDifference.Kind.REMOVED
                : before == null ? FoundDifference.Kind.ADDED : FoundDifference.Kind.CHANGED;
        if (before != null && !goes) {
            UnreadableFields.toName(after.resource(), ready)
                    .flatMap(fields -> fields.noEffectSince(before.resource()))
                    .ifPresent(note -> details.add(ChangeRow.of(NO_EFFECT, null, note, null)));
        }
        return byCertainty(difference(kind, id.toString(), details), old, now);
    }

    /** What only made sure that an object is absent, or checked something, leaves nothing behind. */
    private FoundDifference removed(DeclaredResource before, FoundDifference.Kind kind) {
        boolean leaves = kind == FoundDifference.Kind.REMOVED
                && !StepSummaries.isAbsent(before)
                && !(before.resource() instanceof Remark);
        return difference(
                leaves ? kind : FoundDifference.Kind.CHANGED,
                before.resource().id().toString(),
                leaves ? List.of() : UNDECLARED);
    }

    private FoundDifference difference(FoundDifference.Kind kind, String subject, List<ChangeRow> details) {
        return FoundDifference.plain(kind, module, subject, details, null);
    }
}
