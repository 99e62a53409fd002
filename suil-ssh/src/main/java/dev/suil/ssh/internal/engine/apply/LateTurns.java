package dev.suil.ssh.internal.engine.apply;

import dev.suil.SuilException;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.prune.LedgerChanges;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.journal.Journal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Declares each {@link LateItem} again at its turn, and puts the result in its place. For one round of an apply. */
final class LateTurns {

    private final NodeSession session;
    private final CheckedPlan plan;
    private final OperationRunner runner;
    private final DeclaredNode declared;
    private final Facts start;

    private List<Desired> desired;
    private final Map<ResourceId, List<PlannedResource>> changes = new HashMap<>();
    private final Map<HandlerRef, Operation> handlers = new HashMap<>();

    LateTurns(
            NodeSession session,
            CheckedPlan plan,
            OperationRunner runner,
            DeclaredNode declared,
            List<Desired> desired) {
        this.session = session;
        this.plan = plan;
        this.runner = runner;
        this.declared = declared;
        this.desired = desired;
        this.start = session.reader().known();
    }

    /** The declarations, with the items that have had their turn. */
    List<Desired> desired() {
        return desired;
    }

    LedgerChanges ledger() {
        return plan.ledgerChanges(declared, desired);
    }

    /** Call this after changes. Any but a file can have made a secret. */
    void changed(List<PlannedResource> resources) throws TransportException {
        if (resources.stream()
                .anyMatch(
                        one -> Undo.files(one.declared().resource().footprint()).isEmpty())) {
            plan.found().modules().maskSecretFacts(declared, runner.channel());
        }
    }

    boolean waits(String module, PlannedResource resource) {
        return LateItem.waits(resource)
                && (changes.containsKey(resource.id())
                        || module(desired, module).late(resource.id()).isPresent());
    }

    /**
     * Returns the changes that take the place of the resource's item; none if another of its resources has had them.
     *
     * @throws SuilException if the item cannot be applied
     */
    List<PlannedResource> plan(String module, PlannedResource resource) throws NodeFailure, TransportException {
        if (changes.containsKey(resource.id())) {
            return List.of();
        }
        LateItem item = module(desired, module).late(resource.id()).orElseThrow();
        List<Desired.Item> items = declare(module, item, resource.declared().optional());
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        items.forEach(one -> reads.addAll(one.declared().resource().reads()));
        reads.addAll(plan.readsOfEdits(desired, runner.journal()));
        List<PlannedResource> planned = Planner.again(
                        desired,
                        plan.withEdits(session.reader().again(reads, runner.channel()), desired, runner.journal()),
                        items.stream().map(Desired.Item::id).collect(Collectors.toSet()))
                .orThrow()
                .resources();
        session.reader().tryAgain(ledger().moreReads(planned.stream()), runner.channel());

        Journal journal = runner.journal();
        item.ids().stream()
                .filter(journal.with(ChangeStatus.PLANNED)::contains)
                .forEach(id -> journal.set(id, ChangeStatus.SKIPPED));
        item.ids().forEach(id -> changes.put(id, planned));
        journal.planned(module, planned);
        return planned;
    }

    /** Returns the handler with the latest values, like {@link #plan}. */
    PlannedHandler handler(PlannedHandler handler) throws NodeFailure, TransportException {
        HandlerRef name = handler.handler();
        Optional<LateItem> item = name.equals(UnitFiles.RELOAD)
                ? Optional.empty()
                : module(desired, name.module()).late(LateItem.id(name.name()));
        if (item.isPresent()) {
            declare(name.module(), item.get(), false);
            Desired.handler(desired, name).ifPresent(now -> handlers.put(name, now.applied()));
        }
        return into(handler);
    }

    private List<Desired.Item> declare(String name, LateItem item, boolean optional)
            throws NodeFailure, TransportException {
        session.reader()
                .again(
                        item.facts().stream()
                                .<Fact<?, ?>>map(LateItem.NullFact::question)
                                .collect(Collectors.toSet()),
                        runner.channel());
        Desired again = module(plan.found().modules().declareLate(declared, start), name);
        // With a value, a template can take a branch that prints no fact.
        LateItem now = again.late().stream()
                .filter(one -> one.number() == item.number())
                .findFirst()
                .orElseGet(item::answered);
        Facts facts = session.reader().again(now.reasons(), runner.channel());
        List<Problem> failures = now.failures(facts);
        if (optional && !failures.isEmpty()) {
            session.notice(NoticeCode.OPTIONAL_FAILED, Messages.text("Applier.optionalFailed", failures.get(0)));
            return List.of();
        }
        SuilException.throwIfAny(failures);

        List<Desired.Item> items = again.resources().stream()
                .filter(one -> now.ids().contains(one.id()))
                .toList();
        desired = desired.stream()
                .map(module -> module.module().equals(name) ? replace(module, item, items, again) : module)
                .toList();
        return items;
    }

    private static Desired replace(Desired module, LateItem item, List<Desired.Item> items, Desired again) {
        List<Desired.Item> all = new ArrayList<>();
        boolean placed = false;
        for (Desired.Item one : module.resources()) {
            if (!item.ids().contains(one.id())) {
                all.add(one);
            } else if (!placed) {
                all.addAll(items);
                placed = true;
            }
        }
        Map<String, Desired.Handler> defined = new LinkedHashMap<>(module.handlers());
        defined.putAll(again.handlers());
        return module.with(all, defined);
    }

    /** Returns a part of the plan with the changes that have taken the places of its late items. */
    ModuleWork into(ModuleWork part) {
        if (changes.isEmpty() && handlers.isEmpty()) {
            return part;
        }
        Map<ResourceId, PlannedResource> resources = new LinkedHashMap<>();
        part.resources()
                .forEach(old ->
                        changes.getOrDefault(old.id(), List.of(old)).forEach(now -> resources.put(now.id(), now)));
        return new ModuleWork(
                part.module(),
                List.copyOf(resources.values()),
                part.handlers().stream().map(this::into).toList());
    }

    private PlannedHandler into(PlannedHandler handler) {
        Set<ResourceId> notifying = new HashSet<>(handler.notifiedBy());
        handler.notifiedBy().forEach(id -> changes.getOrDefault(id, List.of()).forEach(now -> notifying.add(now.id())));
        return new PlannedHandler(
                handler.handler(),
                handlers.getOrDefault(handler.handler(), handler.operation()),
                notifying,
                handler.pending());
    }

    private static Desired module(List<Desired> modules, String name) {
        return modules.stream()
                .filter(module -> module.module().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
