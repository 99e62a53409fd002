package dev.suil.ssh.internal.engine.recover;

import dev.suil.Node;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.warn.AffectedModules;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.FileCheck;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.HandlerUnits;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads from the journal which changes a failure speaks against. It sends nothing.
 *
 * @param irreversible the irreversible commands that were started since the host's last successful apply
 */
record Blame(Journal journal, HandlerUnits units, Node node, List<StepItem> irreversible) {

    /** The reloads and restarts so far, each once. */
    Collection<PlannedHandler> served() {
        Map<HandlerRef, PlannedHandler> served = new LinkedHashMap<>();
        journal.recentHandlers().stream()
                .filter(run -> run.status() != ChangeStatus.SKIPPED
                        && units.rollsBack(run.handler().handler()))
                .forEach(run -> served.put(run.handler().handler(), run.handler()));
        return served.values();
    }

    /** Those that the failure concerns. A resource that is no check speaks only for the units that it claims. */
    List<HandlerRef> rejecting(ApplyFailure failure) {
        List<String> claimed = failure.resources().stream()
                .flatMap(id -> HandlerUnits.units(journal.entry(id).footprint()))
                .toList();
        return served().stream()
                .filter(handler -> handler.equals(failure.handler())
                        || isChecked(handler.handler().module(), failure)
                        || isCheckedByNotifier(handler, failure)
                        || units.units(handler.handler()).anyMatch(claimed::contains))
                .map(PlannedHandler::handler)
                .toList();
    }

    /** A check speaks for its module, and for those that the module requires. A resource without a footprint is one. */
    boolean isChecked(String module, ApplyFailure failure) {
        Stream<String> checks = failure.resources().stream()
                .map(journal::entry)
                .filter(JournalEntry::isCheck)
                .map(JournalEntry::module);
        return Stream.concat(checks, failure.checked().stream())
                .anyMatch(AffectedModules.of(node, List.of(module))::contains);
    }

    /** Modules share a deferred handler, so the check of each module that has notified it speaks for it. */
    private boolean isCheckedByNotifier(PlannedHandler handler, ApplyFailure failure) {
        return Desired.isDeferred(units.desired(), handler.handler())
                && changed()
                        .anyMatch(entry ->
                                notifiesAny(entry, List.of(handler.handler())) && isChecked(entry.module(), failure));
    }

    /** The changes that notified these handlers, and can roll back. */
    List<JournalEntry> rejected(List<HandlerRef> rejecting) {
        return changed()
                .filter(entry -> canRollBack(entry) && notifiesAny(entry, rejecting))
                .toList();
    }

    /** What pruning has stopped or taken away, and the host can bring back. Ended access stays ended. */
    List<JournalEntry> pruned() {
        // A file is restored whole, which would undo half of a change that cannot roll back, such as a mount.
        List<String> staying = changed()
                .filter(entry -> !hasBackups(entry))
                .flatMap(entry -> entry.footprint().claims().stream())
                .filter(claim -> claim.backup() == Backup.PATH)
                .map(Claim::name)
                .toList();
        return journal.restorable().stream()
                .filter(entry -> entry.removal()
                        .filter(removal -> !removal.endsAccess())
                        .filter(removal -> forbidding(
                                        removal.entry().applied().module(),
                                        HandlerUnits.units(entry.footprint()).toList())
                                .isEmpty())
                        .isPresent())
                .filter(entry -> entry.isDone()
                        || HandlerUnits.units(entry.footprint()).findAny().isPresent())
                // If only a part returned, such as the entry of a mount, the host would not remember it.
                .filter(entry -> !entry.footprint().claims().isEmpty() && hasBackups(entry))
                .filter(entry -> Collections.disjoint(paths(entry), staying))
                .toList();
    }

    /** The changes that cannot roll back, and have also edited one of these files. */
    List<JournalEntry> stayingIn(Set<String> files) {
        return journal.entries()
                .filter(entry -> entry.isDone() && !hasBackups(entry))
                .filter(entry ->
                        BuiltInResource.innermost(entry.resource().declared().resource()) instanceof BuiltInResource)
                .filter(entry -> entry.footprint().claims().stream()
                        .anyMatch(claim ->
                                claim.backup() == Backup.PATH && !claim.isWhole() && files.contains(claim.name())))
                .toList();
    }

    private static boolean hasBackups(JournalEntry entry) {
        return entry.footprint().claims().stream().noneMatch(claim -> claim.backup() instanceof Backups.Impossible);
    }

    /**
     * Whether a step that has failed, or was not reached, notifies the same service as {@code handler}. An earlier handler
     * of the same change, such as a build, is such a step too, and so is a change that a check rejects.
     */
    boolean isIncomplete(PlannedHandler handler, ModuleWork part) {
        boolean step = part.resources().stream()
                .map(resource -> journal.entry(resource.id()))
                .anyMatch(entry ->
                        entry.isUnfinished() && !entry.isCheck() && notifiesAny(entry, List.of(handler.handler())));
        List<HandlerRef> failed = journal.recentHandlers().stream()
                .filter(run -> run.status() == ChangeStatus.FAILED)
                .map(run -> run.handler().handler())
                .filter(other -> !units.serves(other))
                .toList();
        boolean unbuilt = changed()
                .anyMatch(entry -> notifiesAny(entry, List.of(handler.handler())) && notifiesAny(entry, failed));
        return units.serves(handler.handler()) && (step || unbuilt || waitsFor(handler, failed))
                || rejectedByCheck().stream().anyMatch(entry -> notifiesAny(entry, List.of(handler.handler())));
    }

    /** The changes that wrote the files of a failed {@link FileCheck}. If none says so, any command may have. */
    List<JournalEntry> rejectedByCheck() {
        List<String> files = journal.entries()
                .filter(entry -> entry.status() == ChangeStatus.FAILED && entry.isUnfinished())
                .flatMap(entry -> FileCheck.of(entry.resource().declared().resource()).stream())
                .flatMap(check -> check.files().stream())
                .toList();
        List<JournalEntry> writers = changed()
                .filter(entry -> entry.removal().isEmpty()
                        && (!entry.id().type().equals("directory")
                                || SyncedFolder.of(entry.resource().declared().resource())
                                        .isPresent())
                        && paths(entry).stream()
                                .anyMatch(path -> files.stream().anyMatch(file -> (file + "/").startsWith(path + "/"))))
                .toList();
        return files.isEmpty() || !writers.isEmpty()
                ? writers
                : changed().filter(entry -> entry.id().type().equals("command")).toList();
    }

    /** Whether the host can restore it from its copies: files, or an object that a custom type saves with its own script. */
    static boolean canRollBack(JournalEntry entry) {
        boolean custom =
                !(BuiltInResource.innermost(entry.resource().declared().resource()) instanceof BuiltInResource);
        return !endsAccess(entry) && (!paths(entry).isEmpty() || custom && Undo.isScripted(entry.footprint()));
    }

    static boolean endsAccess(JournalEntry entry) {
        return entry.removal().filter(Removing::endsAccess).isPresent();
    }

    /**
     * The declared units that may have taken the port or the name of a pruned service, each with whether it was disabled
     * before the apply.
     *
     * @param before the facts of the plan
     */
    Map<String, Boolean> successors(List<JournalEntry> pruned, Facts before) {
        int stopped = pruned.stream()
                .filter(entry -> HandlerUnits.units(entry.footprint()).findAny().isPresent())
                .mapToInt(JournalEntry::number)
                .min()
                .orElse(Integer.MAX_VALUE);
        List<JournalEntry> later = journal.entries()
                .filter(entry -> entry.number() > stopped && entry.removal().isEmpty())
                .toList();
        Map<String, Boolean> successors = new LinkedHashMap<>();
        for (JournalEntry entry : later) {
            // A package or a handler can start a service before its own turn.
            boolean reached = later.stream()
                    .anyMatch(other -> other.module().equals(entry.module()) && other.status() != ChangeStatus.PLANNED);
            boolean isNew = entry.ledger().before().values().stream()
                    .anyMatch(was -> was.how() == LedgerEntry.Provenance.CREATED);
            for (Claim claim : reached ? entry.footprint().claims() : List.<Claim>of()) {
                Fact<String, SystemdUnit> unit = SystemdUnits.of(claim.name());
                if (claim.backup() == Backup.UNIT
                        && (before.has(unit) ? !before.get(unit).running() : isNew)) {
                    successors.put(
                            claim.name(), !before.has(unit) || !before.get(unit).mayBeEnabled());
                }
            }
        }
        return successors;
    }

    /** The command after which the old version of one of these changes may not work. */
    Optional<StepItem> forbidding(List<JournalEntry> rejected) {
        return rejected.stream()
                .flatMap(entry -> entry.resource().notifies().stream())
                .flatMap(handler ->
                        forbidding(handler.module(), units.units(handler).toList()).stream())
                .findFirst();
    }

    Optional<StepItem> forbidding(String module, List<String> services) {
        return irreversible.stream()
                .filter(step -> step.affects().isEmpty()
                        ? AffectedModules.of(node, List.of(step.module())).contains(module)
                        : !Collections.disjoint(step.affects(), services))
                .findFirst();
    }

    /** Whether a handler that the failure has cut off should run now. */
    boolean isStillDue(PlannedHandler handler) {
        return units.isOrdinary(handler)
                && !units.printsNull(handler.handler())
                && handler.isDue(journal.done())
                && journal.handlers().stream().noneMatch(run -> run.handler().equals(handler))
                && !isHeldBack(handler);
    }

    /** Whether a handler would only spread a change that a service has rejected, and that is still in place. */
    private boolean isHeldBack(PlannedHandler handler) {
        List<HandlerRef> rejectedBy = journal.recentHandlers().stream()
                .filter(run ->
                        run.status() == ChangeStatus.FAILED && run.handler().isDue(journal.done()))
                .map(run -> run.handler().handler())
                .filter(units::rollsBack)
                .toList();
        return waitsFor(handler, rejectedBy);
    }

    /** Whether each change that notifies {@code handler} also notifies one of {@code others}. */
    boolean waitsFor(PlannedHandler handler, List<HandlerRef> others) {
        List<JournalEntry> reasons = changed()
                .filter(entry -> handler.notifiedBy().contains(entry.id()))
                .toList();
        if (!reasons.isEmpty()) {
            return reasons.stream()
                    .noneMatch(entry -> Collections.disjoint(entry.resource().notifies(), others));
        }
        // It is pending from an earlier apply, whose changes are not known.
        return units.desired().stream()
                .flatMap(module -> module.resources().stream()
                        .map(item -> item.declared().notifies().stream()
                                .map(name -> new HandlerRef(module.module(), name))
                                .toList()))
                .anyMatch(both -> both.contains(handler.handler()) && !Collections.disjoint(both, others));
    }

    /** What stays changed: resources, and other handlers that have run for files that are now restored. */
    List<String> staying() {
        Set<ResourceId> restored = journal.with(ChangeStatus.RESTORED);
        return Stream.concat(
                        journal.entries()
                                .filter(entry -> entry.isDone()
                                        && !entry.footprint().claims().isEmpty())
                                .map(entry -> entry.id().toString()),
                        journal.handlers().stream()
                                .filter(run -> run.status() == ChangeStatus.DONE)
                                .map(Journal.HandlerRun::handler)
                                .filter(handler -> !units.rollsBack(handler.handler())
                                        && !Collections.disjoint(handler.notifiedBy(), restored))
                                .map(handler -> Messages.text(
                                        "Blame.handler", handler.handler().name())))
                .distinct()
                .toList();
    }

    /** Whether the change notifies one of the handlers, or another one of the same service. */
    boolean notifiesAny(JournalEntry entry, List<HandlerRef> handlers) {
        List<String> services = handlers.stream().flatMap(units::service).toList();
        return entry.resource().notifies().stream()
                .anyMatch(own -> handlers.contains(own) || units.service(own).anyMatch(services::contains));
    }

    Stream<JournalEntry> changed() {
        return journal.restorable().stream().filter(JournalEntry::isDone);
    }

    static List<String> paths(JournalEntry entry) {
        return Undo.files(entry.footprint()).stream().map(Claim::name).toList();
    }
}
