package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.HostJournal;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Retries;
import dev.suil.internal.types.selinux.PathLabels;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileBatch;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Backup;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.shell.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the planned resources and handlers of one node into numbered operations, with what to save before each. */
final class Tasks {
    private final Journal journal;
    private final Set<String> secrets;
    private final Duration timeout;
    private int number;

    /** @param secrets the resources that may have left a secret on the host. Their files are not kept as originals */
    Tasks(Journal journal, Set<String> secrets, Duration timeout) {
        this.journal = journal;
        this.secrets = secrets;
        this.timeout = timeout;
    }

    List<Task> of(String module, List<PlannedResource> resources) {
        Map<ResourceId, List<PlannedResource>> groups = new LinkedHashMap<>();
        for (PlannedResource resource : resources) {
            ResourceId leader = resource.with() == null ? resource.id() : resource.with();
            groups.computeIfAbsent(leader, id -> new ArrayList<>()).add(resource);
        }
        List<Task> tasks = new ArrayList<>();
        groups.values()
                .forEach(together ->
                        tasks.addAll(ofGroup(module, together, together.get(0).operations())));
        return tasks;
    }

    /** The tasks that do the work of {@code task} one by one. */
    List<Task> apart(Task task) {
        List<Effect.PlacedFile> files = task.batch();
        List<Task> tasks = new ArrayList<>();
        String user = task.request().operation().user();
        for (int at = 0; at < files.size(); at++) {
            Operation alone = FileBatch.writing(files.get(at));
            tasks.addAll(ofGroup(
                    task.module(), List.of(task.changes().get(at)), List.of(user == null ? alone : alone.as(user))));
        }
        return files.isEmpty() ? List.of(task) : tasks;
    }

    private List<Task> ofGroup(String module, List<PlannedResource> together, List<Operation> operations) {
        PlannedResource resource = together.get(0);
        Request.Kind kind = resource.declared().optional() ? Request.Kind.OPTIONAL : Request.Kind.RESOURCE;
        List<String> notified = together.stream()
                .flatMap(other -> other.notifies().stream())
                .map(HandlerRef::toString)
                .distinct()
                .toList();
        Retries retries = together.stream()
                .map(other -> other.declared().retries())
                .max(Comparator.comparingInt(Retries::times))
                .orElseThrow();
        Set<String> labels = new LinkedHashSet<>();
        List<String> saves = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        StringJoiner sent = new StringJoiner("\n");
        for (PlannedResource one : together) {
            JournalEntry entry = journal.entry(one.id());
            labels.addAll(PathLabels.watching(entry.footprint()));
            saves.addAll(saving(one, entry));
            numbers.add(entry.number());
            sent.add(HostJournal.sent(entry.number(), entry.ledger()));
        }
        List<Task> tasks = new ArrayList<>();
        for (Operation operation : operations) {
            boolean first = tasks.isEmpty();
            Request.Entries entries =
                    new Request.Entries(numbers, first ? sent.toString() : "", tasks.size() == operations.size() - 1);
            Request request = new Request(
                    number++,
                    kind,
                    operation,
                    timeout,
                    first ? notified : List.of(),
                    List.of(),
                    first ? saves : List.of(),
                    labels,
                    entries);
            tasks.add(new Task(module, resource.id().toString(), resource.place(), together, request, retries));
        }
        return tasks;
    }

    private List<String> saving(PlannedResource resource, JournalEntry entry) {
        List<String> calls = new ArrayList<>(
                Undo.saving(resource, !secrets.contains(resource.id().toString())));
        // The undo installs removed packages again, but removes none.
        if (!entry.ledger().added().entries().isEmpty()
                && entry.footprint().claims().stream().anyMatch(claim -> claim.backup() == Backup.PACKAGES)) {
            calls.add(Undo.staying());
        }
        if (!StepItem.isStep(resource.declared())) {
            resource.operations().stream()
                    .flatMap(operation ->
                            Stream.ofNullable(ShellOperation.of(operation).trigger()))
                    .forEach(trigger -> calls.add(Undo.repeating(trigger)));
        }
        if (!calls.isEmpty()) {
            calls.add(0, Undo.entry(entry.number()));
        }
        return calls;
    }

    Task of(ModuleWork module, PlannedHandler handler, HandlerUnits units) {
        List<String> completed = Stream.concat(
                        Stream.of(handler), module.handlers().stream().filter(handler::covers))
                .map(other -> other.handler().toString())
                .distinct()
                .toList();
        return Task.ofHandler(
                module.module(),
                handler.handler().name(),
                new Request(
                        number++,
                        Request.Kind.HANDLER,
                        handler.operation(),
                        timeout,
                        List.of(),
                        completed,
                        saving(handler.handler(), units),
                        List.of(),
                        Request.Entries.NONE));
    }

    /** An operation of the recovery, before which nothing is saved. */
    Task of(HandlerRef name, Operation operation, List<String> completed) {
        return Task.ofHandler(
                name.module(),
                name.name(),
                new Request(number++, Request.Kind.HANDLER, operation, timeout, List.of(), completed));
    }

    /** A check that the recovery repeats. It is no change, so the journal has no entry for it. */
    Task ofCheck(String module, DeclaredResource check, Operation operation) {
        Request request = new Request(number++, Request.Kind.HANDLER, operation, timeout, List.of(), List.of());
        return new Task(module, check.resource().id().toString(), check.place(), List.of(), request, Retries.NONE);
    }

    private static Set<String> saving(HandlerRef handler, HandlerUnits units) {
        if (Desired.isCheck(units.desired(), handler)) {
            return Set.of();
        }
        @Nullable String named = HandlerRef.service(handler.name());
        Set<String> calls = new LinkedHashSet<>(Desired.owner(units.desired(), handler)
                .map(owner -> Undo.savingInsteadOfHandler(owner.footprint()))
                .orElseGet(() -> Undo.savingHandler(named)));
        if (units.mayBeIgnored(handler)) {
            Stream.concat(Stream.ofNullable(named), units.units(handler))
                    .forEach(unit -> calls.add(Undo.listening(unit)));
        }
        if (Desired.handler(units.desired(), handler).isPresent()) {
            units.startedBy(handler).forEach(unit -> {
                calls.addAll(Undo.savingHandler(unit));
                calls.add(Undo.allowingStart(unit));
            });
        }
        return calls;
    }
}
