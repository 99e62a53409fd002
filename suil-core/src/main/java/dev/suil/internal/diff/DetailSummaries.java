package dev.suil.internal.diff;

import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ChangeSummary.Trait;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.types.access.FieldAccess;
import dev.suil.internal.types.folder.CopiedTree;
import dev.suil.internal.types.folder.SyncChanges;
import dev.suil.plan.Step.Kind;
import dev.suil.resource.UnknownField;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what each detail of a difference means. */
final class DetailSummaries {

    private static final Set<String> BOOKKEEPING = Set.of("notify", "revoke", "declared", "declared as", "order");
    private static final Set<String> METHODS = Set.of("validate", "unless", "only_if", "template", "when");
    /** What a ready module writes into its own commands and handlers. */
    private static final Set<String> SCRIPT =
            Set.of("command", "name", "creates", "triggers", "chdir", "stdin", "environment");
    /** Switches that matter only for an object that exists already. */
    private static final Set<String> OF_EXISTING =
            Set.of("exact", "groups_exact", "password_expire_max", "end_processes");

    private DetailSummaries() {}

    /**
     * @param old the fields in the old revision, like {@code now}
     * @param copy whether a new file comes from a source that the commit does not touch
     */
    static Function<ChangeRow, ChangeSummary> of(
            StepSummary step, Map<String, Object> old, Map<String, Object> now, boolean copy) {
        List<StepChange> ofFiles = CopiedTree.changes(old, now);
        return detail -> {
            String field = detail.what();
            for (StepChange change : ofFiles) {
                if (change.isOf(field) && (change.content() == null) == (detail.diff() == null)) {
                    return SyncChanges.describe(change, new ChangeSummary(List.of(), change.items()), ofFiles);
                }
            }
            boolean content = field.equals("content");
            return new ChangeSummary(List.of(), items(detail, old.get(field), now.get(field)))
                    .with(Trait.IMPLIED, isImplied(detail, step) || copy && field.equals("source"))
                    .with(Trait.BOOKKEEPING, BOOKKEEPING.contains(field))
                    .with(
                            Trait.METHOD,
                            METHODS.contains(field)
                                    || step.role() == StepRole.COMMAND && SCRIPT.contains(field.split("\\.", 2)[0])
                                    || step.kind() != Kind.CHANGE && OF_EXISTING.contains(field))
                    .with(Trait.COPY, content && copy)
                    .with(Trait.GENERATED, content && step.kind() == Kind.NONE);
        };
    }

    private static boolean isImplied(ChangeRow detail, StepSummary step) {
        String field = detail.what();
        String to = detail.to();
        return field.equals(ResourceComparison.NO_EFFECT)
                || step.kind() == Kind.REMOVE && (field.equals("absent") || field.equals("state"))
                || detail.from() == null
                        && to != null
                        && step.kind() != Kind.CHANGE
                        && (to.isEmpty()
                                || field.equals(step.type()) && to.equals(step.name())
                                || step.role() == StepRole.EDIT && step.name().equals(step.path() + ": " + to));
    }

    private static @Nullable ListChange items(ChangeRow detail, @Nullable Object old, @Nullable Object now) {
        if (!(old instanceof List<?> || now instanceof List<?>)
                || old instanceof UnknownField
                || now instanceof UnknownField
                || detail.what().equals("command")
                || FieldRows.hides(detail.what())) {
            return null;
        }
        return ListChange.between(texts(old), texts(now));
    }

    private static List<String> texts(@Nullable Object value) {
        return (value instanceof List<?> items ? items.stream() : Stream.ofNullable(value))
                .map(item -> FieldAccess.shortened(String.valueOf(item)))
                .toList();
    }
}
