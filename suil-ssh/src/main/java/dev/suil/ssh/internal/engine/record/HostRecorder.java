package dev.suil.ssh.internal.engine.record;

import dev.suil.Node;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.risk.Narrowed;
import dev.suil.internal.plan.show.OldSecrets;
import dev.suil.internal.prune.Leftovers;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.ModuleTags;
import dev.suil.internal.state.memory.ReceivedFacts;
import dev.suil.internal.state.memory.UpgradeReview;
import dev.suil.internal.state.stored.OlderStamps;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.source.FolderContents;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.apply.ApplyFailure;
import dev.suil.ssh.internal.engine.apply.ApplyResult;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.consent.UnfinishedPlan;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.engine.once.NodeSteps;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records an apply on the host. The stored state of untouched modules is preserved. */
public final class HostRecorder {

    private final NodeSession session;
    private final RunContext context;
    private final CheckedPlan plan;
    private final Node node;

    /** The ledger before this apply. */
    private final Ledger ledger;

    /** What the host has stored. */
    private HostMemory memory;

    /** Whether that must be written even if it is the same: it is missing or converted, lacks its list, or has a journal. */
    private boolean stale;

    private final Optional<Operation> stamps;

    public HostRecorder(NodeSession session, CheckedPlan plan) {
        Probe probe = plan.found().probe();
        this.session = session;
        this.context = session.context();
        this.plan = plan;
        this.node = plan.found().node();
        this.ledger = probe.ledger();
        this.memory = probe.memory();
        this.stale = probe.source() != Probe.Source.CURRENT
                || !probe.journal().isEmpty()
                || session.reader().lacksLedgerList();
        this.stamps = OlderStamps.conversion(
                probe, plan.planned().desired(), plan.planned().facts());
    }

    /** Comes before the new state, so that the next apply repeats it if this one is cut off. */
    private void convertStamps(ApplyChannel channel) throws TransportException {
        if (stamps.isPresent()) {
            Outcome outcome = channel.run(stamps.get(), context.settings().timeout());
            if (outcome.status() != 0) {
                channel.resume();
                session.notice(
                        NoticeCode.OTHER,
                        Messages.text("HostRecorder.stamps", outcome.output().strip()));
            }
        }
    }

    HostMemory memory() {
        return memory;
    }

    /** Ends a run that has nothing to change. It writes to the host only if the state there is outdated. */
    public NodeResult unchanged(NodeSteps steps) throws NodeFailure, TransportException {
        Probe probe = plan.found().probe();
        ApplyResult result = new ApplyResult(
                NodeResult.UNCHANGED,
                plan.found().declared(),
                plan.planned().desired(),
                plan.asserts(),
                List.of(),
                null);
        if (!context.applies()) {
            return NodeResult.UNCHANGED;
        }
        Ledger now = succeeded(result, new Journal());
        // This login also proves that the last apply did not lock suil out.
        boolean worthLogging = isOutdated(result, now)
                || probe.source() == Probe.Source.CONVERTED
                || session.reader().lacksLedgerList()
                || !plan.work().forgotten().isEmpty()
                || probe.unconfirmed()
                || !probe.journal().isEmpty()
                || steps.isUnfinished();
        if (worthLogging || stamps.isPresent() || !now.hasRevisionsOf(ledger)) {
            try (ApplyChannel channel = session.lock()) {
                convertStamps(channel);
                channel.forget(plan.work().forgotten());
                steps.finished(Set.of(), channel);
                write(declared(result, Set.of()).withAfter(false).withLedger(now), channel);
                if (worthLogging) {
                    log(result, new Journal(), channel);
                }
            } catch (ApplyRefusedException e) {
                throw NodeFailure.of(e);
            }
        }
        return NodeResult.UNCHANGED;
    }

    /** Stores whether the phase's {@code after} command is pending. */
    public void afterPending(boolean pending, ApplyChannel channel) throws TransportException, ApplyRefusedException {
        if (pending != memory.after()) {
            write((stale ? memory.withLedger(ledger) : memory).withAfter(pending), channel);
        }
    }

    /** Call this before the first change, so that even a killed apply is recorded. The objects in the ledger get no intentions. */
    public void started(ApplyChannel channel) throws TransportException, ApplyRefusedException {
        List<String> planned = plan.planned().due().modules().stream()
                .flatMap(module -> module.resources().stream().map(resource -> module.module() + ": " + resource.id()))
                .toList();
        channel.log(entry("unknown", planned, List.of()).json(), "");
        convertStamps(channel);
        List<Desired> touched = touched(plan.planned().desired());
        Map<String, Set<String>> resources = new HashMap<>(memory.resources());
        touched.forEach(module -> resources.merge(module.module(), resources(module), HostRecorder::union));
        Map<String, Set<String>> lookups = new HashMap<>(memory.lookups());
        lookups(touched).forEach((path, nodes) -> lookups.merge(path, nodes, HostRecorder::union));
        write(
                new HostMemory(
                        memory.digests(),
                        resources,
                        withResolved(
                                union(memory.secrets(), secrets(touched)),
                                touched,
                                plan.planned().facts()),
                        lookups,
                        memory.after(),
                        plan.asserts(),
                        withEndedAccess(),
                        received(false),
                        tags(),
                        memory.review()),
                channel);
    }

    private Ledger withEndedAccess() {
        return plan.bookkeeper(plan.found().declared()).started(plan.planned().leftovers());
    }

    /**
     * Stores what the journal says.
     *
     * @throws NodeFailure the failure of the apply, if it has one
     */
    public NodeResult ended(ApplyResult applied, Journal journal, ApplyChannel channel) throws NodeFailure {
        @Nullable ApplyFailure failure = applied.failure();
        stale = true;
        try {
            if (failure == null && applied.result() != NodeResult.INTERRUPTED) {
                readWhatIsLeft(applied, journal, channel);
                write(declared(applied, replaced(journal)).withLedger(succeeded(applied, journal)), channel);
            } else if (journal.isComplete() && !channel.isUnconfirmed()) {
                // Otherwise the host knows more than suil, and the next run reads the journal there.
                write(
                        memory.withSecrets(withResolved(
                                        memory.secrets(),
                                        applied.desired(),
                                        session.reader().known()))
                                .withAsserts(applied.asserts())
                                .withLedger(plan.bookkeeper(applied.declared())
                                        .applied(withEndedAccess().after(journal.effects(), List.of()))),
                        channel);
            }
            log(applied, journal, channel);
        } catch (TransportException | ApplyRefusedException e) {
            if (failure == null) {
                NodeFailure cause = NodeFailure.of(e);
                String done = applied.result() == NodeResult.INTERRUPTED
                        ? Messages.text("NodeRun.interrupted")
                        : Messages.text("NodeRun.allChangesMade");
                throw new NodeFailure(
                        FailureCode.NOT_RECORDED,
                        Messages.text("NodeRun.hostRecordFailed", done, cause.getMessage()),
                        cause.hint());
            }
        }
        if (failure != null) {
            throw failure.cause();
        }
        return applied.result();
    }

    /** Reads the changed objects that the last check has not read. The host itself lists the files in folders. */
    private void readWhatIsLeft(ApplyResult applied, Journal journal, ApplyChannel channel) throws TransportException {
        Set<Fact<?, ?>> more = plan.ledgerChanges(applied.declared(), applied.desired())
                .moreReads(journal.entries().map(JournalEntry::resource));
        more.removeIf(fact -> fact.source() == FolderContents.INSTANCE);
        session.reader().tryAgain(more, channel);
    }

    private Ledger succeeded(ApplyResult applied, Journal journal) {
        Facts facts = session.reader().known();
        Leftovers leftovers = plan.planned().leftovers();
        Map<LedgerEntry, String> skipped = leftovers.skipped(journal.done(), facts);
        skipped.forEach((entry, why) ->
                session.notice(NoticeCode.NOT_PRUNED, Messages.text("HostRecorder.skipped", entry.name(), why)));

        return plan.bookkeeper(applied.declared())
                .succeeded(applied.desired(), facts, leftovers, journal.effects(), skipped.keySet());
    }

    private void log(ApplyResult applied, Journal journal, ApplyChannel channel)
            throws TransportException, ApplyRefusedException {
        LogLine entry = entry(
                applied.result().name().toLowerCase(Locale.ROOT),
                journal.entries()
                        .filter(JournalEntry::isDone)
                        .map(done -> done.module() + ": " + done.id())
                        .distinct()
                        .toList(),
                journal.handlers().stream()
                        .filter(run -> run.status() == ChangeStatus.DONE)
                        .map(run -> run.handler().handler().toString())
                        .toList());
        channel.log(entry.json(), entry.journal());
    }

    /** A difference in lookups alone is ignored, because it caused no change. */
    private boolean isOutdated(ApplyResult result, Ledger next) {
        HostMemory now = declared(result, Set.of());
        return !new HostMemory(now.digests(), now.resources(), now.secrets(), memory.lookups(), false)
                        .withAsserts(now.asserts())
                        .withReceived(now.received())
                        .withTags(now.tags())
                        .withReview(now.review())
                        .equals(memory.withLedger(Ledger.EMPTY))
                || !next.isSame(ledger);
    }

    private void write(HostMemory fresh, ApplyChannel channel) throws TransportException, ApplyRefusedException {
        if (stale || !fresh.json().equals(memory.json())) {
            store(memory, fresh, plan.found(), channel);
            memory = fresh;
            stale = false;
        }
    }

    /** Replaces the host's state, and tells it which paths are no longer suil's. */
    static void store(HostMemory old, HostMemory fresh, Inspection found, ApplyChannel channel)
            throws TransportException, ApplyRefusedException {
        List<String> paths = old.ledger().released(fresh.ledger(), found.probe().context(found.node()));
        if (!paths.isEmpty()) {
            channel.releaseOriginals(paths);
        }
        @Nullable String copy = found.probe().damagedCopy();
        if (copy != null) {
            channel.keepDamagedState(copy);
        }
        channel.remember(fresh);
    }

    /** The resources whose old content is gone. An edit can leave an old secret in the rest of its file. */
    private static Set<String> replaced(Journal journal) {
        return journal.entries()
                .filter(JournalEntry::isDone)
                .map(JournalEntry::resource)
                .filter(change -> Undo.changesContent(change)
                        && change.declared().resource().edits().isEmpty())
                .map(change -> change.id().toString())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the state to store once the host matches its configuration.
     *
     * @param replaced the resources that no longer hold an earlier secret
     */
    private HostMemory declared(ApplyResult applied, Set<String> replaced) {
        List<Desired> touched = touched(applied.desired());
        Map<String, String> digests = untouched(memory.digests());
        for (LoadedModule module : context.declarer().touched(node)) {
            digests.put(module.name(), module.digest());
        }
        Map<String, Set<String>> resources = untouched(memory.resources());
        Set<String> secrets = new TreeSet<>(memory.secrets());
        Facts facts = session.reader().known();
        secrets.removeAll(replaced);
        secrets.removeAll(OldSecrets.behindLinks(replaced, touched, facts));
        touched.forEach(module -> resources.put(module.module(), resources(module)));
        return new HostMemory(
                        digests,
                        resources,
                        withResolved(union(secrets, secrets(touched)), touched, facts),
                        lookups(touched),
                        memory.after())
                .withAsserts(applied.asserts())
                .withReceived(received(true))
                .withTags(tags())
                .withReview(coversAllModules() ? UpgradeReview.NONE : memory.review());
    }

    private boolean coversAllModules() {
        return NodeModule.of(node).stream()
                        .allMatch(module -> context.declarer().isTouched(module.name()))
                && context.directory().run().job() == null;
    }

    private static Set<String> withResolved(Set<String> secrets, List<Desired> desired, Facts facts) {
        return union(secrets, OldSecrets.behindLinks(secrets, desired, facts));
    }

    private Map<String, String> received(boolean applied) {
        return ReceivedFacts.of(context.directory().run(), node, memory)
                .toStore(context.declarer()::isTouched, applied);
    }

    private Map<String, String> tags() {
        return ModuleTags.of(context.directory(), node).toStore(memory, context.declarer()::isTouched);
    }

    private <T> Map<String, T> untouched(Map<String, T> byModule) {
        Map<String, T> untouched = new HashMap<>(byModule);
        untouched.keySet().removeIf(context.declarer()::isTouched);
        return untouched;
    }

    private static List<Desired> touched(List<Desired> desired) {
        return desired.stream()
                .filter(module -> module.touched() && !RemovalOrder.isOwn(module.module()))
                .toList();
    }

    private static Set<String> secrets(List<Desired> touched) {
        Set<String> secrets = new LinkedHashSet<>();
        for (Desired module : touched) {
            module.resources().stream()
                    .filter(item -> item.hasSecret()
                            || module.late(item.id()).stream()
                                    .flatMap(late -> late.facts().stream())
                                    .anyMatch(LateItem.NullFact::secret))
                    .forEach(item -> secrets.add(item.id().toString()));
        }
        return secrets;
    }

    /** Returns, for each lookup path, the nodes that supply its values. */
    private Map<String, Set<String>> lookups(List<Desired> touched) {
        Map<String, Set<String>> lookups = new HashMap<>(memory.lookups());
        lookups.keySet().removeIf(path -> context.declarer().isTouched(Narrowed.module(path)));
        Set<String> modules = touched.stream().map(Desired::module).collect(Collectors.toSet());
        for (NodeLookup lookup : ResolvedNode.of(node).lookups()) {
            if (modules.contains(lookup.path().segments().get(0))) {
                lookups.merge(lookup.path().toString(), new TreeSet<>(lookup.nodes()), HostRecorder::union);
            }
        }
        return lookups;
    }

    private static Set<String> resources(Desired module) {
        return module.resources().stream()
                .filter(item ->
                        !(item.applied() instanceof RunHandlers) && !Remarks.isRemark(item) && !Removing.is(item))
                .map(item -> item.id().toString())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> union(Set<String> left, Set<String> right) {
        Set<String> union = new TreeSet<>(left);
        union.addAll(right);
        return union;
    }

    private LogLine entry(String result, List<String> changed, List<String> handlers) {
        Optional<WorkspaceCommit> commit = context.source().checkout().commit();
        @Nullable String id = commit.map(WorkspaceCommit::id).orElse(null);
        boolean accessStays = StoredRecord.SUCCESS.contains(result)
                && !plan.planned().leftovers().overdue().isEmpty();
        return new LogLine(
                session.timeline().started().truncatedTo(ChronoUnit.MILLIS).toString(),
                context.source().operator().name(),
                context.source().operator().machine(),
                id,
                commit.map(WorkspaceCommit::dirty).orElse(false),
                selection(),
                node.role(),
                accessStays ? "failed" : result,
                changed.size(),
                session.safe().all(changed),
                session.safe().all(handlers),
                // The plan itself is finished, and must not be resumed.
                accessStays && !memory.after()
                        ? null
                        : UnfinishedPlan.digest(session).orElse(null),
                context.settings().approver(),
                session.safe().ofNullable(context.settings().reason()));
    }

    /** The selection, without parts that may be long or secret: the list of nodes, and the values of {@code --set}. */
    private Map<String, Object> selection() {
        Map<String, Object> selection =
                new LinkedHashMap<>(RunJson.of(context.source().run()));
        selection.remove("only");
        selection.computeIfPresent(
                "set",
                (name, value) -> context.source().run().overrides().stream()
                        .map(assignment -> assignment.replaceFirst("(?s)=.*", ""))
                        .toList());
        return selection;
    }
}
