package dev.suil.ssh.internal.engine.journal;

import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.plan.Step.Outcome;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What became of each change and handler of one node's apply. The ledger, the marks of {@code once} items, the host's
 * log, the record and the messages of a failure all follow from it. The stages hand it on: only one writes at a time.
 */
public final class Journal {
    private static final Pattern RESTORED = Pattern.compile("(?m)^restored ([0-9 ]+)$\\n?");

    /** By number. */
    private final List<JournalEntry> entries = new ArrayList<>();

    private final Map<ResourceId, Integer> latest = new HashMap<>();
    private final List<HandlerRun> handlers = new ArrayList<>();
    private final List<StoredRecord.Operation> operations = new ArrayList<>();
    private final List<ShownPlan> later = new ArrayList<>();

    /** What the host no longer has copies of: these entries, and this many handlers. */
    private final Set<Integer> confirmed = new HashSet<>();

    /** The changes that a validation has rejected before anything was written. */
    private final Set<ResourceId> unwritten = new HashSet<>();

    private int confirmedHandlers;
    private int rounds;
    private boolean awaitsUndo;

    public record HandlerRun(PlannedHandler handler, ChangeStatus status) {}

    /** Opens an entry for each change of the next round. */
    public void planned(NodeWork plan) {
        rounds++;
        plan.modules().forEach(module -> planned(module.module(), module.resources()));
    }

    /** Opens more entries in this round. */
    public void planned(String module, List<PlannedResource> resources) {
        for (PlannedResource resource : resources) {
            latest.put(resource.id(), entries.size());
            entries.add(new JournalEntry(
                    entries.size(), rounds - 1, module, resource, ChangeStatus.PLANNED, LedgerChange.NONE));
        }
    }

    /** Notes what has become of a change, and what that means for the ledger. */
    public void set(ResourceId id, ChangeStatus status, LedgerChange meaning) {
        entries.set(entry(id).number(), entry(id).with(status, meaning));
    }

    public void set(ResourceId id, ChangeStatus status) {
        set(id, status, entry(id).ledger());
    }

    /** Notes whether the last try of a failed change is known to have written nothing. */
    public void failed(ResourceId id, boolean wroteNothing) {
        if (wroteNothing) {
            unwritten.add(id);
        } else {
            unwritten.remove(id);
        }
    }

    /** The handlers that the host has marked as pending only for changes that then wrote nothing. */
    public Set<HandlerRef> notifiedInVain() {
        Set<HandlerRef> vain = new LinkedHashSet<>();
        Set<HandlerRef> needed = new HashSet<>();
        for (JournalEntry entry : entries) {
            if (entry.status() == ChangeStatus.FAILED && unwritten.contains(entry.id())) {
                vain.addAll(entry.resource().notifies());
            } else if (entry.status() != ChangeStatus.PLANNED && entry.status() != ChangeStatus.SKIPPED) {
                needed.addAll(entry.resource().notifies());
            }
        }
        vain.removeAll(needed);
        return vain;
    }

    public void ran(PlannedHandler handler, ChangeStatus status) {
        handlers.add(new HandlerRun(handler, status));
    }

    /** Notes that the service of a handler has crashed after the handler had succeeded. */
    public void crashed(PlannedHandler handler) {
        handlers.replaceAll(run -> run.handler().equals(handler) ? new HandlerRun(handler, ChangeStatus.FAILED) : run);
    }

    /** Forgets the failure of a handler that will run again. */
    public void postponed(PlannedHandler handler) {
        handlers.remove(new HandlerRun(handler, ChangeStatus.FAILED));
    }

    public void ran(StoredRecord.Operation operation) {
        operations.add(operation);
    }

    /** Reads which entries the host has restored from the output of its restore routine. Returns the rest of it. */
    public String restored(String output) {
        Set<String> numbers = RESTORED.matcher(output)
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(" ")))
                .collect(Collectors.toSet());
        entries.replaceAll(entry -> numbers.contains(Integer.toString(entry.number()))
                        && entry.status().canBecome(ChangeStatus.RESTORED)
                ? entry.with(ChangeStatus.RESTORED, LedgerChange.NONE)
                : entry);
        return RESTORED.matcher(output).replaceAll("");
    }

    /**
     * Notes that the host has undone the apply.
     *
     * @param alone whether it did so without suil. Only its own journal then says which entries it has restored
     */
    public void undone(boolean alone) {
        if (alone) {
            restorable()
                    .forEach(entry -> entries.set(entry.number(), entry.with(ChangeStatus.UNKNOWN, entry.ledger())));
        }
        handlers.subList(confirmedHandlers, handlers.size())
                .replaceAll(run -> new HandlerRun(run.handler(), ChangeStatus.RESTORED));
    }

    /** Notes that the host has deleted its copies, so that nothing so far can roll back. */
    public void confirmed() {
        restorable().forEach(entry -> confirmed.add(entry.number()));
        confirmedHandlers = handlers.size();
    }

    /** The last entry of a resource that was planned. */
    public JournalEntry entry(ResourceId id) {
        return entries.get(Objects.requireNonNull(latest.get(id)));
    }

    public Stream<JournalEntry> entries() {
        return entries.stream();
    }

    /** The resources with this status, in order. */
    public Set<ResourceId> with(ChangeStatus status) {
        return entries()
                .filter(entry -> entry.status() == status)
                .map(JournalEntry::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The resources that are changed, and were not taken back. */
    public Set<ResourceId> done() {
        return with(ChangeStatus.DONE);
    }

    /** Those of {@link #done} whose handlers this round runs. */
    public Set<ResourceId> doneInThisRound() {
        return entries()
                .filter(entry -> entry.isDone() && entry.round() == rounds - 1)
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
    }

    /** Notes steps that were not in the node's plan, or were planned again. */
    public void reported(ShownPlan steps) {
        later.add(steps);
    }

    /** Notes that the host will undo the apply by itself, if it can. */
    public void awaitsUndo() {
        awaitsUndo = true;
    }

    /**
     * Gives each step its outcome.
     *
     *
     * @param stopped whether the apply has failed, or was interrupted or refused
     *
     */
    public List<StepSummary> outcomes(ShownPlan plan, boolean stopped) {
        Map<List<String>, StepSummary> planned = plan.steps();
        Map<List<String>, StepSummary> steps = new LinkedHashMap<>(planned);
        later.forEach(more -> steps.putAll(more.steps()));
        Map<List<String>, Outcome> known = new HashMap<>();
        for (JournalEntry entry : entries) {
            boolean open = awaitsUndo && !confirmed.contains(entry.number());
            note(known, List.of(entry.id().toString()), entry.status(), open);
        }
        for (int at = 0; at < handlers.size(); at++) {
            HandlerRef name = handlers.get(at).handler().handler();
            StepSummary step = StepSummary.handler(StepSummaries.shown(name.module()), name.name());
            List<String> key = List.of(step.module(), step.name());
            if (handlers.get(at).status() != ChangeStatus.SKIPPED) {
                steps.putIfAbsent(key, step);
            }
            note(known, key, handlers.get(at).status(), awaitsUndo && at >= confirmedHandlers);
        }
        // A handler that the plan knew to do nothing has only looked at its service.
        planned.forEach((key, step) -> {
            if (step.outcome() == Outcome.NOT_NEEDED) {
                known.replace(key, Outcome.DONE, Outcome.NOT_NEEDED);
            }
        });
        steps.replaceAll((key, step) -> step.with(known.getOrDefault(
                key, stopped && step.certainty() != Certainty.RECHECKED ? Outcome.NOT_REACHED : Outcome.NOT_NEEDED)));
        return List.copyOf(steps.values());
    }

    /** A step can have several turns. One that was not needed or not reached hides no other, and none hides a failure. */
    private static void note(Map<List<String>, Outcome> known, List<String> step, ChangeStatus status, boolean open) {
        Outcome outcome = switch (status) {
            case PLANNED -> null;
            case SKIPPED -> known.getOrDefault(step, Outcome.NOT_NEEDED);
            case DONE -> open ? Outcome.UNKNOWN : Outcome.DONE;
            case FAILED -> Outcome.FAILED;
            case RESTORED -> Outcome.TAKEN_BACK;
            case SENT, UNKNOWN -> Outcome.UNKNOWN;
        };
        if (outcome == null) {
            known.remove(step, Outcome.NOT_NEEDED);
        } else if (known.get(step) != Outcome.FAILED) {
            known.put(step, outcome);
        }
    }

    public List<ShownPlan> laterSteps() {
        return List.copyOf(later);
    }

    /** The entries that are done or have failed, and of which the host still has copies. */
    public List<JournalEntry> restorable() {
        return entries()
                .filter(entry -> hasRun(entry) && !confirmed.contains(entry.number()))
                .toList();
    }

    /** What the apply has changed for the ledger, in order. */
    public List<LedgerChange> effects() {
        return entries()
                .filter(entry -> hasRun(entry) || entry.status() == ChangeStatus.RESTORED)
                .map(JournalEntry::ledger)
                .toList();
    }

    private static boolean hasRun(JournalEntry entry) {
        return entry.isDone() || entry.status() == ChangeStatus.FAILED;
    }

    /** Whether each change that was sent has its answer. */
    public boolean isComplete() {
        return with(ChangeStatus.SENT).isEmpty() && with(ChangeStatus.UNKNOWN).isEmpty();
    }

    public List<HandlerRun> handlers() {
        return List.copyOf(handlers);
    }

    /** The handlers that have run for {@link #restorable} entries. */
    public List<HandlerRun> recentHandlers() {
        return List.copyOf(handlers.subList(confirmedHandlers, handlers.size()));
    }

    /** Everything that was sent, with its outcome. */
    public List<StoredRecord.Operation> operations() {
        return List.copyOf(operations);
    }
}
