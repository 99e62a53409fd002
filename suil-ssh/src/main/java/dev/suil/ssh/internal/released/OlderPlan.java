package dev.suil.ssh.internal.released;

import dev.suil.internal.state.prune.RemovalOrder;
import dev.suil.internal.state.prune.Removing;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.internal.node.PlanCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a plan of suil 0.2.0, whose digests cover scripts, into today's terms. */
final class OlderPlan {
    /** The types whose scripts changed between the formats 1 and 2. A plan shows all that they do. */
    private static final Pattern CORRECTED =
            Pattern.compile("(certificate|mount|service|firewall|hostname|timezone|locale|repository"
                    + "|(postgresql|mariadb)_(database|user)) .*");

    private final boolean firstFormat;
    private final Map<String, String> scripts;
    private final Set<String> shownInFull;

    /**
     * @param scripts the digests that 0.2.0 would compute now, for the steps that it would plan
     * @param shownInFull more steps that format 1 sent in another way: large files and built-in handlers
     */
    OlderPlan(int format, Map<String, String> scripts, Set<String> shownInFull) {
        this.firstFormat = format == 1;
        this.scripts = scripts;
        this.shownInFull = shownInFull;
    }

    /**
     * Returns {@code now} as 0.2.0 would have saved it. That version left out the commands that were not due yet, and
     * showed the others as certain.
     *
     * @param newRisks the risks that it did not know
     */
    PlannedNode asSaved(PlannedNode now, PlannedNode reviewed, Predicate<String> newRisks) {
        return PlanCopies.of(
                now,
                removalsAsSaved(
                        now.resources().stream()
                                .filter(step -> !stopsServices(step.resource()))
                                .flatMap(resource -> asSaved(resource, reviewed).stream())
                                .toList(),
                        reviewed),
                handlersAsSaved(
                        now.handlers().stream()
                                .flatMap(handler -> asSaved(handler, reviewed).stream())
                                .toList(),
                        reviewed),
                firstFormat
                        ? List.of()
                        : now.risks().stream().filter(newRisks.negate()).toList());
    }

    /** Returns {@code now} as 0.3.0 would have saved it. That version closed the accounts of services first, like those of people. */
    static PlannedNode withRemovalsAsSaved(PlannedNode now, PlannedNode reviewed) {
        return PlanCopies.of(now, removalsAsSaved(now.resources(), reviewed), now.handlers(), now.risks());
    }

    /** Puts the removals at their places in the saved plan. */
    private static List<PlannedNode.Resource> removalsAsSaved(List<PlannedNode.Resource> now, PlannedNode reviewed) {
        List<String> removals =
                removals(reviewed).map(PlannedNode.Resource::resource).toList();
        List<PlannedNode.Resource> steps = new ArrayList<>(now);
        steps.removeIf(step -> removals.contains(step.resource()));
        removals(reviewed)
                .forEach(old -> now.stream()
                        .filter(step -> step.resource().equals(old.resource()))
                        .forEach(step -> steps.add(
                                Math.min(reviewed.resources().indexOf(old), steps.size()),
                                new PlannedNode.Resource(
                                        old.module(),
                                        step.resource(),
                                        step.place(),
                                        step.changes(),
                                        step.operations(),
                                        old.undecided(),
                                        step.digest()))));
        return steps;
    }

    /** 0.2.0 stopped the services of a package as a part of its removal. */
    private static boolean stopsServices(String step) {
        return step.startsWith(Removing.TYPE + " services of ");
    }

    /** A handler that only removals notify has moved with them, or runs once where it ran twice. */
    private static List<PlannedNode.Handler> handlersAsSaved(List<PlannedNode.Handler> now, PlannedNode reviewed) {
        boolean moved = removals(reviewed).findAny().isPresent()
                && now.stream()
                        .allMatch(handler -> reviewed.handlers().stream()
                                .anyMatch(old -> old.equals(handler)
                                        || old.handler().equals(handler.handler())
                                                && (RemovalOrder.isOwn(old.module())
                                                        || RemovalOrder.isOwn(handler.module()))))
                && reviewed.handlers().stream()
                        .allMatch(old -> now.stream()
                                .anyMatch(handler -> handler.handler().equals(old.handler())));
        return moved ? reviewed.handlers() : now;
    }

    private static Stream<PlannedNode.Resource> removals(PlannedNode plan) {
        return plan.resources().stream().filter(step -> step.resource().startsWith(Removing.TYPE + " "));
    }

    private Optional<PlannedNode.Resource> asSaved(PlannedNode.Resource now, PlannedNode reviewed) {
        String step = now.resource();
        boolean hidden = now.changes().stream()
                .anyMatch(change -> change.secret() || change.what().contains("password"));
        return reviewed.resources().stream()
                .filter(old -> old.resource().equals(step))
                .findFirst()
                .map(old -> new PlannedNode.Resource(
                        now.module(),
                        step,
                        now.place(),
                        now.changes(),
                        now.operations(),
                        now.undecided() && old.undecided(),
                        digest(step, old.digest(), hidden)))
                .or(() -> Optional.of(now).filter(added -> !added.undecided() || scripts.containsKey(step)));
    }

    private Optional<PlannedNode.Handler> asSaved(PlannedNode.Handler now, PlannedNode reviewed) {
        String step = "handler " + now.module() + "/" + now.handler();
        return reviewed.handlers().stream()
                .filter(old ->
                        old.module().equals(now.module()) && old.handler().equals(now.handler()))
                .findFirst()
                .map(old -> new PlannedNode.Handler(
                        now.module(), now.handler(), old.undecided(), digest(step, old.digest(), false)))
                .or(() -> Optional.of(now).filter(added -> !added.undecided() || scripts.containsKey(step)));
    }

    private @Nullable String digest(String step, @Nullable String reviewed, boolean hidden) {
        boolean corrected = firstFormat
                && !hidden
                && (shownInFull.contains(step) || CORRECTED.matcher(step).matches());
        return corrected || reviewed == null ? reviewed : scripts.get(step);
    }
}
