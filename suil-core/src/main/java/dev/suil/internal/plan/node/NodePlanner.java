package dev.suil.internal.plan.node;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.JoinedLines;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.plan.OpenConditions;
import dev.suil.internal.plan.OpenSecrets;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.effect.ItemEffects;
import dev.suil.internal.plan.effect.Outlook;
import dev.suil.internal.plan.order.ModulePart;
import dev.suil.internal.plan.order.RepositoriesFirst;
import dev.suil.internal.plan.risk.Disclosures;
import dev.suil.internal.plan.risk.KeyRisks;
import dev.suil.internal.plan.risk.LookupChanges;
import dev.suil.internal.plan.risk.RollbackPrechecks;
import dev.suil.internal.plan.risk.TimerSchedules;
import dev.suil.internal.prune.Bookkeeper;
import dev.suil.internal.prune.Leftover;
import dev.suil.internal.prune.Leftovers;
import dev.suil.internal.prune.Ownership;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.RecordedFields;
import dev.suil.internal.state.ledger.StatedFields;
import dev.suil.internal.state.memory.RunElsewhere;
import dev.suil.internal.state.stored.StepsFile;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Plans one node: its declared resources, its leftovers, {@code once} items, pending handlers and risks. The plan
 * depends only on the run, the declarations, the host's state and the answers to its questions.
 */
public final class NodePlanner {
    private final PlanScope scope;
    private final DeclaredNode declared;
    private final Ledger ledger;

    /** Answers questions about a host. */
    public interface Host<E extends Exception> {
        /**
         * Returns {@code asked} and all earlier answers.
         *
         * @throws FactException if one of them cannot be read
         */
        Facts facts(Set<Fact<?, ?>> asked) throws E;
    }

    /**
     * A plan, with what its apply needs.
     *
     * @param due the plan without the commands that are not due unless an earlier change makes them so
     * @param desired the declarations, with the removals among them
     * @param parts the items of each part of {@code plan}, with those that are right
     * @param narrowed the values that the plan would shorten because its lookups see too few nodes
     * @param dependencies the keys of the {@link Dependencies} that it has read, and the next run may read too
     * @param withoutEffect the warnings about items that do not have the effect that they state
     * @param openSecrets names the files with a secret that every user can still read after the plan
     */
    public record Result(
            NodeWork plan,
            NodeWork due,
            List<Desired> desired,
            List<ModulePart> parts,
            Facts facts,
            Leftovers leftovers,
            List<Problem> narrowed,
            List<String> dependencies,
            List<DueChange> changes,
            List<String> withoutEffect,
            List<String> openSecrets) {}

    public NodePlanner(PlanScope scope, DeclaredNode declared) {
        this.scope = scope;
        this.declared = declared;
        this.ledger = declared.probe().ledger();
    }

    /** The facts that every plan of these declarations asks for. A caller can read them ahead. */
    public static Set<Fact<?, ?>> reads(List<Desired> desired) {
        Set<Fact<?, ?>> reads = Planner.reads(desired);
        reads.addAll(StepsFile.reads(desired));
        reads.addAll(ItemEffects.reads(desired));
        return reads;
    }

    /**
     * @param elsewhere the {@code once} items that another node runs
     * @param built leaves out the declarations that a build has made unnecessary
     * @param aside asks the host, and keeps the answers out of plans and records
     */
    public <E extends Exception> Result plan(
            Set<ResourceId> elsewhere,
            BiFunction<List<Desired>, Facts, List<Desired>> built,
            Host<E> host,
            Outlook.Reader<E> aside)
            throws E {
        List<Desired> own = RunElsewhere.in(declared.desired(), elsewhere);
        Set<HandlerRef> pending = pending(own);
        RecordedFields recorded = new RecordedFields(ledger, own);
        Leftovers leftovers = new Leftovers(ledger, own, new NodeCircumstances(scope, declared));
        List<Leftover> listed = leftovers.judge(read(leftovers.reads(), host), List.of());
        Set<Fact<?, ?>> beforeRemoving = leftovers.mayRemove() ? leftovers.readsBeforeRemoving() : Set.of();
        if (leftovers.mayRemove()) {
            // What can go, and when, depends on what stays and what changes.
            Set<Fact<?, ?>> asked = reads(own);
            asked.addAll(beforeRemoving);
            asked.addAll(recorded.reads());
            Facts facts = recorded.into(host.facts(asked));
            listed = leftovers.judge(
                    facts,
                    Planner.plan(built.apply(own, facts), facts, Set.of()).resources());
        }
        List<Desired> desired = leftovers.into(own, Set.of());
        Set<Fact<?, ?>> reads = reads(desired);
        reads.addAll(recorded.reads());
        Facts files = host.facts(reads);
        Facts first = recorded.into(host.facts(OpenSecrets.folders(
                desired.stream().filter(Desired::touched).flatMap(module -> module.resources().stream()), files)));
        List<Desired> wanted = built.apply(desired, first);
        OpenConditions conditions = new OpenConditions(recorded::isUnchanged);
        List<ModulePart> parts = RepositoriesFirst.parts(wanted, first);
        List<DueChange> changes = new ArrayList<>();
        NodeWork plan = Planner.plan(wanted, parts, first, pending, conditions, changes::add);
        NodeWork due = plan.without(conditions.notDue());

        // Some questions are worth asking only about what changes.
        RollbackPrechecks foresight = new RollbackPrechecks(due, desired, declared.probe());
        Set<Fact<?, ?>> questions = Remarks.riskReads(desired, due);
        questions.addAll(foresight.reads(first));
        AptForecast apt = new AptForecast(due, first);
        questions.addAll(apt.reads());
        KeyRisks keys = new KeyRisks(changes, first, ledger);
        questions.addAll(keys.reads());
        questions.addAll(Disclosures.reads(due, first));
        TimerSchedules timers = new TimerSchedules(changes);
        questions.addAll(timers.reads());
        Facts facts = questions.isEmpty() ? first : recorded.into(apt.shared(host.facts(questions)));
        if (apt.changesPlan(facts)
                || !questions.isEmpty()
                        && desired.stream()
                                .anyMatch(
                                        module -> !Remarks.risks(module, facts).equals(Remarks.risks(module, first)))) {
            plan = Planner.plan(wanted, parts, facts, pending, new OpenConditions(recorded::isUnchanged), change -> {});
        }
        Map<String, Message> contested = leftovers.contested();
        plan = plan.withEach(step -> keys.withRisks(step, facts)
                .withRisks(
                        Stream.ofNullable(contested.get(step.id().toString())).toList()));
        Set<String> secrets = declared.probe().memory().secrets();
        List<PlannedLeftover> rows = new ArrayList<>();
        listed.forEach(leftover -> rows.add(leftover.shown(secrets)));

        rows.addAll(WaitingFiles.rows(desired, facts));
        LookupChanges lookups = new LookupChanges(scope, declared);
        ItemEffects effects = ItemEffects.of(scope, declared, due, new Outlook<>(desired, changes, facts, aside));
        NodeWork whole = withFindings(
                lookups.into(foresight.into(plan, rows, facts)),
                Stream.of(commentedOut(desired, due), effects.refusals(), Remarks.refusals(desired, due, facts))
                        .flatMap(List::stream)
                        .toList(),
                Stream.of(
                                recorded.withoutEffect(due, first).stream(),
                                StatedFields.deleted(ledger, own, leftovers.entries()).stream(),
                                timers.warnings(facts))
                        .flatMap(notes -> notes)
                        .toList());
        List<Problem> narrowed = plan.isEmpty() ? List.of() : lookups.refusals();
        return new Result(
                whole,
                whole.without(conditions.notDue()),
                desired,
                parts,
                facts,
                leftovers,
                narrowed,
                beforeRemoving.stream().map(fact -> fact.key().toString()).toList(),
                List.copyOf(changes),
                effects.warnings(),
                Stream.concat(
                                new OpenSecrets(desired).remaining(changes, facts).stream(),
                                effects.openSecrets().stream())
                        .toList());
    }

    /** A line that a tag has made a part of a comment would have no effect. */
    private static List<Problem> commentedOut(List<Desired> desired, NodeWork plan) {
        return JoinedLines.brought(desired, plan)
                .filter(JoinedLine::isCommentedOut)
                .map(JoinedLine::problem)
                .distinct()
                .toList();
    }

    private static NodeWork withFindings(NodeWork plan, List<Problem> problems, List<String> notes) {
        return plan.withFindings(
                Stream.concat(plan.problems().stream(), problems.stream()).toList(),
                plan.leftovers(),
                Stream.concat(plan.notes().stream(), notes.stream()).toList());
    }

    /** Only the leftovers that a plan would list. */
    public <E extends Exception> List<Leftover> leftovers(Host<E> host) throws E {
        Leftovers leftovers = new Leftovers(ledger, declared.desired(), new NodeCircumstances(scope, declared));
        return leftovers.judge(read(leftovers.reads(), host), List.of());
    }

    /** @param now the node as it is declared after the changes so far */
    public Bookkeeper bookkeeper(Result planned, DeclaredNode now) {
        return planned.leftovers().bookkeeper(new NodeCircumstances(scope, now), planned.facts());
    }

    /** The ledger without the objects that have these keys. */
    public Ledger without(Set<String> keys) {
        return new Bookkeeper(ledger, Map.of(), new NodeCircumstances(scope, declared)).without(keys);
    }

    /** A leftover that cannot be read is only listed. It fails neither the node nor the other leftovers. */
    private static <E extends Exception> Facts read(List<Set<Fact<?, ?>>> each, Host<E> host) throws E {
        Set<Fact<?, ?>> all = new LinkedHashSet<>();
        each.forEach(all::addAll);
        try {
            return host.facts(all);
        } catch (FactException e) {
            if (each.size() > 1) {
                read(each.subList(0, each.size() / 2), host);
                read(each.subList(each.size() / 2, each.size()), host);
            }
            return host.facts(Set.of());
        }
    }

    /** Without the handlers of the modules that only another workspace has: it is not known here whether they still exist. */
    private Set<HandlerRef> pending(List<Desired> own) {
        Ownership ownership = new Ownership(new NodeCircumstances(scope, declared));
        Set<HandlerRef> pending = new LinkedHashSet<>(declared.probe().pending());
        pending.removeIf(handler -> !handler.equals(UnitFiles.RELOAD)
                && own.stream().noneMatch(module -> module.module().equals(handler.module()))
                && ledger.entries().stream()
                        .anyMatch(entry ->
                                entry.applied().module().equals(handler.module()) && ownership.isOfOther(entry)));
        return pending;
    }
}
