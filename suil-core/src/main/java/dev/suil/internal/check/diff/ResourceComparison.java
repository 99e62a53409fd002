package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.plan.Declarations;
import dev.suil.internal.state.prune.Removables;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.base.RunHandlers;
import dev.suil.internal.types.compose.ComposeAbsent;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.remark.Remark;
import dev.suil.internal.types.remark.Risk;
import dev.suil.resource.Claim;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two versions of what one module declares for a host. The differences have no causes and no nodes yet. */
record ResourceComparison(String module, NodeContext host) {

    List<Difference> of(Declarations before, Declarations after) {
        Map<String, List<DeclaredResource>> old = byName(before);
        List<Difference> differences = new ArrayList<>();
        byName(after).forEach((name, now) -> {
            List<DeclaredResource> was = new ArrayList<>(Objects.requireNonNullElse(old.remove(name), List.of()));
            List<DeclaredResource> is = new ArrayList<>();
            // A module can declare one thing several times.
            for (DeclaredResource one : now) {
                if (!removeSame(was, one)) {
                    is.add(one);
                }
            }
            for (int i = 0; i < Math.max(was.size(), is.size()); i++) {
                differences.add(
                        i < is.size()
                                ? changed(i < was.size() ? was.get(i) : null, is.get(i))
                                : removed(was.get(i), Difference.Kind.CHANGED));
            }
        });
        old.values().forEach(gone -> differences.add(removed(gone.get(0), Difference.Kind.REMOVED)));
        List<Difference.Detail> order = ResourceFields.details(
                Map.of("order", order(before, after)), Map.of("order", order(after, before)), "");
        if (!order.isEmpty()) {
            differences.add(difference(Difference.Kind.CHANGED, "order of " + module, order, List.of(), null));
        }
        after.handlers().forEach((name, handler) -> {
            Operation was = before.handlers().get(name);
            List<Difference.Detail> details = was == null
                    ? List.of()
                    : ResourceFields.details(ResourceFields.of(was), ResourceFields.of(handler), name);
            if (!details.isEmpty()) {
                differences.add(difference(Difference.Kind.CHANGED, "handler " + name, details, List.of(), null));
            }
        });
        return differences;
    }

    /** A line for each resource that both versions have, and for each place among them where the handlers run. */
    private static String order(Declarations own, Declarations other) {
        Set<ResourceId> waiting = other.resources().stream()
                .map(one -> one.resource().id())
                .collect(Collectors.toCollection(HashSet::new));
        StringBuilder order = new StringBuilder();
        boolean handlers = false;
        for (DeclaredResource one : own.resources()) {
            if (one.resource() instanceof RunHandlers) {
                handlers = true;
            } else if (waiting.remove(one.resource().id())) {
                order.append(handlers && !order.isEmpty() ? "run_handlers\n" : "")
                        .append(one.resource().id())
                        .append('\n');
                handlers = false;
            }
        }
        return order.toString();
    }

    /** The risk of a folder that now loses what is in it. */
    private static @Nullable String emptied(@Nullable DeclaredResource before, DeclaredResource after) {
        return empties(after) && (before == null || !empties(before))
                ? Messages.text("ResourceComparison.empties")
                : null;
    }

    private static boolean empties(DeclaredResource declared) {
        return declared.resource() instanceof DirectoryResource folder
                && (folder.absent() ? folder.recurse() : folder.purge());
    }

    private static boolean removeSame(List<DeclaredResource> among, DeclaredResource one) {
        for (Iterator<DeclaredResource> each = among.iterator(); each.hasNext(); ) {
            DeclaredResource other = each.next();
            // Equal records can come from two class loaders, or from two lines.
            if (other.equals(one) || ResourceFields.of(other).equals(ResourceFields.of(one))) {
                each.remove();
                return true;
            }
        }
        return false;
    }

    /** Each package counts alone, so that a longer list is no removal of the shorter one. */
    static Map<String, List<DeclaredResource>> byName(Declarations declarations) {
        Map<String, List<DeclaredResource>> byName = new LinkedHashMap<>();
        for (DeclaredResource declared : declarations.resources()) {
            Stream<DeclaredResource> single = declared.resource() instanceof PackageResource all
                            && all.names().size() > 1
                    ? all.names().stream()
                            .map(name -> declared.with(
                                    new PackageResource(all.manager(), List.of(name), all.wanted(), all.options())))
                    : Stream.of(declared);
            single.filter(one -> !(one.resource() instanceof RunHandlers))
                    .forEach(one -> byName.computeIfAbsent(one.resource().id().toString(), name -> new ArrayList<>())
                            .add(one));
        }
        return byName;
    }

    private Difference changed(@Nullable DeclaredResource before, DeclaredResource after) {
        ResourceId id = after.resource().id();
        Map<String, Object> old = before == null ? Map.of() : ResourceFields.of(before);
        Map<String, Object> now = ResourceFields.of(after);
        Set<String> kept = after.resource().footprint().claims().stream()
                .filter(claim -> !claim.removal().equals(Removal.CLEARED))
                .map(Claim::toString)
                .collect(Collectors.toSet());
        boolean ends = before != null && givesAccess(before, claim -> !kept.contains(claim.toString()));
        if (isAbsent(after, now) && (before == null || !isAbsent(before, old))) {
            return difference(
                    Difference.Kind.REMOVED,
                    id.toString(),
                    List.of(new Difference.Detail("state", before == null ? null : "present", "absent", null)),
                    after.notifies(),
                    ends || Set.of("user", "authorized_key").contains(id.type())
                            ? Messages.text("ResourceComparison.access")
                            : emptied(before, after));
        }
        String risk = ends
                ? Messages.text("ResourceComparison.access")
                : after.resource() instanceof Risk declared && declared.question() == null
                        ? Messages.text("ResourceComparison.declaredRisk")
                        : emptied(before, after);
        return difference(
                before == null ? Difference.Kind.ADDED : Difference.Kind.CHANGED,
                id.toString(),
                ResourceFields.details(old, now, id.name()),
                after.notifies(),
                risk);
    }

    private static boolean isAbsent(DeclaredResource declared, Map<String, Object> fields) {
        return "true".equals(fields.get("absent"))
                || "absent".equals(fields.get("state"))
                || declared.resource() instanceof UserAbsent
                || declared.resource() instanceof ComposeAbsent;
    }

    /** What only made sure that a thing is absent, or checked something, leaves nothing behind. */
    private Difference removed(DeclaredResource before, Difference.Kind kind) {
        boolean leaves = !isAbsent(before, ResourceFields.of(before)) && !(before.resource() instanceof Remark);
        List<Difference.Detail> details = leaves && kind == Difference.Kind.REMOVED
                ? List.of()
                : List.of(new Difference.Detail("declared", "yes", "no", null));
        return difference(
                leaves ? kind : Difference.Kind.CHANGED,
                before.resource().id().toString(),
                details,
                leaves ? before.notifies() : List.of(),
                leaves && givesAccess(before, claim -> true) ? Messages.text("ResourceComparison.access") : null);
    }

    private boolean givesAccess(DeclaredResource declared, Predicate<Claim> among) {
        return declared.resource().footprint().claims().stream()
                .filter(among)
                .map(Claim::removal)
                .anyMatch(removal ->
                        removal.access() || Removables.of(removal, host).givesAccess());
    }

    private Difference difference(
            Difference.Kind kind,
            String subject,
            List<Difference.Detail> details,
            List<String> handlers,
            @Nullable String risk) {
        return new Difference(kind, module, subject, details, handlers, null, risk, List.of(), List.of());
    }
}
