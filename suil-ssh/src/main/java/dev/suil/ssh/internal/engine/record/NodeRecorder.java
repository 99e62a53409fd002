package dev.suil.ssh.internal.engine.record;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.show.ConfigMask;
import dev.suil.internal.plan.show.NodeGroups;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.Timeline;
import dev.suil.ssh.internal.engine.apply.ApplyResult;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.consent.Consent;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.records.RunFolder;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets the result of each stage, and writes the {@code facts/} cache and the run record from those that it has when the
 * node ends.
 */
public final class NodeRecorder {

    private final RunContext context;
    private final NodeSession session;
    private final Timeline timeline;
    private final SafeText safe;
    private final Journal journal;
    private final Node listed;
    private @Nullable Inspection found;
    private @Nullable CheckedPlan plan;
    private @Nullable HostRecorder host;
    private @Nullable ApplyResult applied;
    private int forgotten;

    public NodeRecorder(NodeSession session, Node listed, Journal journal) {
        this.session = session;
        this.context = session.context();
        this.timeline = session.timeline();
        this.safe = session.safe();
        this.journal = journal;
        this.listed = listed;
    }

    public Inspection note(Inspection result) {
        found = result;
        return result;
    }

    public CheckedPlan note(CheckedPlan result) {
        plan = result;
        host = new HostRecorder(session, result);
        return result;
    }

    public ApplyResult note(ApplyResult result) {
        applied = result;
        return result;
    }

    /** What records the run on the host. It needs the plan. */
    public HostRecorder onHost() {
        return Objects.requireNonNull(host);
    }

    /** Ends a run that plans nothing: it only reads facts, or forgets leftovers. */
    public NodeResult withoutPlan(Inspection read) throws NodeFailure, TransportException {
        forgotten = Forgetting.forget(session, read).size();
        return forgotten == 0
                ? NodeResult.UNCHANGED
                : context.settings().dryRun() ? NodeResult.WOULD_CHANGE : NodeResult.CHANGED;
    }

    /** @see Consent#withOpenAccess */
    public NodeResult withOpenAccess(NodeResult result) throws NodeFailure {
        return plan == null
                ? result
                : new Consent(session, plan.found(), plan.planned())
                        .withOpenAccess(
                                result,
                                Stream.concat(
                                                plan.assertions().aboutAccess().stream(),
                                                UserAbsent.unfinished(
                                                        Desired.resources(desired().stream()
                                                                .filter(Desired::touched)
                                                                .toList()),
                                                        session.reader().known()))
                                        .toList());
    }

    /** What the machine calls itself; empty if it was not read. */
    public Optional<String> hostname() {
        return Optional.ofNullable(found).map(read -> read.probe().hostname());
    }

    /** How many resources were changed, or would be. */
    public int changes() {
        return plan == null
                ? forgotten
                : context.applies()
                        ? journal.done().size()
                        : plan.work().certain().size();
    }

    /** Whether the node is changed, may be, or would be. A handler that ran only to roll back does not count. */
    public boolean hasChanges() {
        return changes() > 0
                || !journal.isComplete()
                || (journal.with(ChangeStatus.RESTORED).isEmpty()
                        && journal.handlers().stream()
                                .anyMatch(run ->
                                        run.status() == ChangeStatus.DONE || run.status() == ChangeStatus.UNKNOWN));
    }

    /** Whether the phase's {@code after} command waits for a later apply. */
    public boolean isAfterPending() {
        return host != null
                && host.memory().after()
                && ResolvedRun.of(context.directory()).after(node()).isPresent();
    }

    /** @param folder the folder of the run's record; null if it is not recorded */
    public void write(@Nullable RunFolder folder, NodeResult result, @Nullable NodeFailure failure) throws IOException {
        PlanSummary outcomes = outcomes(result, failure);
        if (context.applies() && !outcomes.steps().isEmpty()) {
            session.report(new Events.StepsEnded(session.name(), outcomes));
        }
        Facts facts = session.reader().known();
        safe.maskNames(desired());
        for (Desired module : desired()) {
            if (module.touched() && !RemovalOrder.isOwn(module.module())) {
                context.facts()
                        .writeModule(session.name(), module.module(), safe.withoutPasswords(shown(module, facts)));
            }
        }
        if (folder != null) {
            folder.write(
                    nodeRecord(result, failure),
                    safe.all(outcomes).stored(NodeGroups.of(context.directory(), node())),
                    ConfigMask.of(node().config()));
        }
    }

    private PlanSummary outcomes(NodeResult result, @Nullable NodeFailure failure) {
        ShownPlan planned = plan == null ? ShownPlan.NOTHING : plan.reported();
        boolean stopped = result == NodeResult.INTERRUPTED || failure != null;
        return planned.summary()
                .ended(journal.outcomes(planned, stopped), failure == null ? null : failure.firstLine());
    }

    private Node node() {
        return found == null ? listed : found.node();
    }

    private List<Desired> desired() {
        if (applied != null) {
            return applied.desired();
        }
        return plan != null
                ? plan.planned().desired()
                : found != null ? found.declared().desired() : List.of();
    }

    /** Returns the facts for each resource. For a resource with a secret, shows only whether it matches. */
    private Map<String, Object> shown(Desired module, Facts facts) {
        Map<String, Object> shown = new LinkedHashMap<>();
        for (Desired.Item item : module.resources()) {
            Set<Fact<?, ?>> reads = item.declared().resource().reads();
            String id = item.id().toString();
            if (Removing.is(item)) {
                continue; // it may hold a secret
            }
            if (item.hasSecret()) {
                // A facts-only run does not decrypt secrets to compare them. The value on the node may be secret.
                if (!context.factsOnly()) {
                    shown.put(id, Map.of("matches", matches(item.confidential(), facts)));
                }
            } else if (!reads.isEmpty()) {
                Map<String, @Nullable Object> read = new LinkedHashMap<>();
                reads.stream()
                        .filter(facts::has)
                        .sorted((a, b) -> name(a).compareTo(name(b)))
                        .forEach(fact -> read.put(
                                name(fact),
                                OwnCode.<@Nullable Object>call(
                                        item::id, item.declared().place(), false, () -> value(fact, facts))));
                shown.put(id, read);
            }
        }
        return shown;
    }

    private static boolean matches(Resource resource, Facts facts) {
        try {
            return resource.plan(facts, false).operations().isEmpty();
        } catch (PlanException e) {
            return false;
        }
    }

    private static String name(Fact<?, ?> fact) {
        return fact.source().name() + " " + fact.key();
    }

    private static <K, V> @Nullable Object value(Fact<K, V> fact, Facts facts) {
        return fact.source().shown(facts.get(fact));
    }

    private StoredRecord nodeRecord(NodeResult result, @Nullable NodeFailure failure) {
        @Nullable String message = failure == null ? null : failure.getMessage();
        List<Problem> problems = failure == null ? List.of() : failure.problems();
        @Nullable OsFacts os = node().os().orElse(null);
        @Nullable
        HostMemory memory =
                host != null ? host.memory() : found != null ? found.probe().memory() : null;
        ShownPlan reported = plan == null ? ShownPlan.NOTHING : plan.reported();
        Map<String, List<String>> resources = new LinkedHashMap<>();
        for (Desired module : desired()) {
            if (RemovalOrder.isOwn(module.module())) {
                continue;
            }
            resources.put(
                    module.module(),
                    module.resources().stream()
                            .filter(item -> !Removing.is(item))
                            .map(item -> safe.of(item.id().toString()))
                            .distinct()
                            .toList());
        }
        return new StoredRecord(
                node().name(),
                node().role(),
                node().phase(),
                result.name().toLowerCase(Locale.ROOT),
                safe.ofNullable(message),
                failure == null ? null : safe.ofNullable(failure.hint()),
                timeline.started().toString(),
                timeline.took().toMillis(),
                os == null ? null : os.asMap(),
                context.directory().seen(),
                timeline.steps(),
                safe.all(needed(reported)),
                safe.all(journal.operations()),
                applied == null ? List.of() : safe.all(applied.remaining()),
                problems.stream().map(problem -> safe.of(problem.toString())).toList(),
                resources,
                digests(),
                memory == null ? null : memory.lookups(),
                memory == null ? null : safe.all(List.copyOf(memory.secrets())),
                safe.all(reported.riskTexts()),
                safe.all(reported.leftovers()),
                failure == null ? null : failure.code().toString());
    }

    private Map<String, String> digests() {
        Map<String, String> digests = new LinkedHashMap<>();
        context.declarer().touched(node()).forEach(module -> digests.put(module.name(), module.digest()));
        return digests;
    }

    /** Adds the steps that the apply found, and leaves out the undecided changes that were never sent. */
    private List<StoredRecord.Planned> needed(ShownPlan planned) {
        Stream<ResourceId> sent = journal.entries()
                .filter(entry -> entry.status() != ChangeStatus.PLANNED && entry.status() != ChangeStatus.SKIPPED)
                .map(JournalEntry::id);
        Set<ResourceId> ids = Stream.concat(sent, plan == null ? Stream.empty() : plan.work().certain().stream())
                .collect(Collectors.toSet());
        Map<ResourceId, StoredRecord.Planned> steps = new LinkedHashMap<>();
        Stream.concat(Stream.of(planned), journal.laterSteps().stream())
                .flatMap(shown -> shown.parts().stream())
                .forEach(part -> part.resources().stream()
                        .filter(one -> ids.contains(one.id()))
                        .forEach(one -> steps.merge(
                                one.id(),
                                new StoredRecord.Planned(
                                        part.module(),
                                        one.row().step().resource(),
                                        one.row().place(),
                                        one.recorded(),
                                        one.row().title()),
                                NodeRecorder::decided)));
        return List.copyOf(steps.values());
    }

    /** The step as it was planned at its turn. If a change has got a secret by then, its first form says more. */
    private static StoredRecord.Planned decided(StoredRecord.Planned first, StoredRecord.Planned later) {
        List<ChangeRow> changes = later.changes().stream()
                .map(change -> first.changes().stream()
                        .filter(old -> change.secret() && old.what().equals(change.what()))
                        .findFirst()
                        .orElse(change))
                .toList();
        return new StoredRecord.Planned(later.module(), later.resource(), later.place(), changes, later.title());
    }
}
