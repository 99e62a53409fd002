package dev.suil.internal.plan;

import dev.suil.SuilException;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.plan.order.FolderOrder;
import dev.suil.internal.plan.order.HandlerSchedule;
import dev.suil.internal.plan.order.ModulePart;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Titles;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.CustomFiles;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.FileCheck;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.internal.types.packages.AptTrials;
import dev.suil.internal.types.paths.AskedFacts;
import dev.suil.internal.types.paths.FileState;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resources that differ from the desired state, their operations, and the handlers to run. Use an instance
 * only once.
 */
public final class Planner {

    private final List<Desired> desired;
    private final List<ModulePart> parts;
    private final HandlerSchedule handlers;
    private final ClaimedPaths claimed;
    private final LaterModes laterModes;
    private final OpenSecrets openSecrets;
    private final Lazy<PathFacts> paths;
    private final Lazy<Set<String>> withSecrets;
    private final Rechecks rechecks = new Rechecks();
    private final UndoneEdits edits = new UndoneEdits();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    /** The facts that the resources of all modules read. */
    private final Set<Fact<?, ?>> asked;
    /** The facts in {@link #asked} that any operation may change. */
    private final Set<Fact<?, ?>> dependent;

    private final Set<HandlerRef> pending;
    /** The resources to plan; null for all. */
    private final @Nullable Set<ResourceId> only;

    private final Set<ResourceId> planned = new HashSet<>();

    /** The modules that have a planned change. */
    private final Set<String> changing = new HashSet<>();
    /**
     * The node's predicted state after the operations planned so far. Facts that cannot be predicted keep their current
     * values.
     */
    private Facts known;
    /** Like {@link #known}, but facts that cannot be predicted are marked as unknown. */
    private Facts open;
    /** The facts that the operations planned so far change. */
    private final Set<Fact<?, ?>> changed = new HashSet<>();
    /**
     * True if a planned operation may install arbitrary objects, as packages and handlers can. Anything missing now may
     * exist afterwards.
     */
    private boolean unforeseen;
    /** True if the host's repositories may offer other packages after the operations planned so far. */
    private boolean otherPackages;

    /** Whether an earlier step changes apt's sources or pins. */
    private boolean otherCandidates;

    /** Null to take every condition as it was read. */
    private @Nullable OpenConditions conditions;

    private Consumer<DueChange> watcher = change -> {};

    /** @param applied true if operations have changed the node since the facts about needs were read */
    private Planner(
            List<Desired> desired,
            List<ModulePart> parts,
            Facts facts,
            Set<HandlerRef> pending,
            @Nullable Set<ResourceId> only,
            boolean applied) {
        this.desired = desired;
        this.parts = parts;
        this.laterModes = new LaterModes(desired);
        this.openSecrets = new OpenSecrets(desired);
        this.paths = new Lazy<>(() -> new PathFacts(facts, Desired.resources(desired)));
        this.withSecrets = new Lazy<>(() -> SecretChanges.paths(desired));
        this.handlers = new HandlerSchedule(desired, parts, pending);
        this.claimed = only == null ? new ClaimedPaths(desired) : ClaimedPaths.neededBy(only, desired);
        this.known = facts;
        this.open = facts;
        this.pending = pending;
        this.only = only;
        this.unforeseen = applied;
        this.otherPackages = applied;
        Set<Fact<?, ?>> reads = new HashSet<>();
        desired.forEach(module -> reads.addAll(module.reads()));
        this.asked = new AskedFacts(
                reads,
                Desired.resources(desired)
                        .flatMap(one -> PathAttributes.of(one).stream())
                        .map(one -> Map.entry(one.path(), one.attributes())));
        this.dependent = asked.stream()
                .filter(fact -> fact.source().dependsOnAnything())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The facts to read before planning: the node's state, and the prerequisites of operations. */
    public static Set<Fact<?, ?>> reads(List<Desired> desired) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        desired.stream().filter(Desired::touched).forEach(module -> {
            reads.addAll(module.reads());
            reads.addAll(module.needs());
            reads.addAll(OpenSecrets.folders(module.resources().stream(), Facts.none()));
            module.resources()
                    .forEach(item ->
                            CustomFiles.folders(item.declared().resource()).forEach(reads::add));
        });
        reads.addAll(new ClaimedPaths(desired).reads());
        return reads;
    }

    /**
     * Plans all modules of a node.
     *
     * @param desired every module of the node in run order, without {@link DeclarationChecks#problems}
     * @param facts all facts that the touched modules read
     * @param pending the handlers that earlier applies left pending on the node
     * @return the plan, with a problem for each resource that would fail
     */
    public static NodeWork plan(List<Desired> desired, Facts facts, Set<HandlerRef> pending) {
        return new Planner(desired, ModulePart.of(desired), facts, pending, null, false).plan();
    }

    /**
     * Like {@link #plan(List, Facts, Set)}. A resource is also undecided if an earlier change can affect its conditions.
     *
     * @param watcher gets each change that is due, in order
     */
    public static NodeWork plan(
            List<Desired> desired,
            List<ModulePart> parts,
            Facts facts,
            Set<HandlerRef> pending,
            OpenConditions conditions,
            Consumer<DueChange> watcher) {
        Planner planner = new Planner(desired, parts, facts, pending, null, false);
        planner.watcher = watcher;
        planner.conditions = conditions;
        return planner.plan();
    }

    /**
     * Plans all modules again after an apply has changed the node.
     *
     * @throws SuilException if resources cannot be planned, with all their problems
     */
    public static NodeWork afterApply(List<Desired> desired, Facts facts) {
        return new Planner(desired, ModulePart.of(desired), facts, Set.of(), null, true)
                .plan()
                .orThrow();
    }

    /**
     * Plans some resources again, with facts that were read since the first plan.
     *
     * @return a plan with a problem for each of them that cannot be planned
     */
    public static NodeWork again(List<Desired> desired, Facts facts, Set<ResourceId> only) {
        return new Planner(desired, ModulePart.of(desired), facts, Set.of(), only, true).plan();
    }

    private NodeWork plan() {

        Set<HandlerRef> forgotten = handlers.placePending();
        List<ModuleWork> plans = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            List<PlannedResource> resources = resources(parts.get(i), i);
            List<PlannedHandler> run = handlers.after(i);
            Set<ResourceId> notDue = conditions == null ? Set.of() : conditions.notDue();
            unforeseen |=
                    run.stream().anyMatch(handler -> handler.pending() || !notDue.containsAll(handler.notifiedBy()));
            otherPackages |= run.stream()
                    .anyMatch(handler ->
                            Desired.handler(desired, handler.handler()).isPresent());
            plans.add(new ModuleWork(parts.get(i).module().module(), resources, run));
        }
        problems.addAll(edits.problems());
        return new NodeWork(plans, forgotten, problems, warnings, List.of(), List.of());
    }

    private List<PlannedResource> resources(ModulePart part, int position) {
        Batcher resources = new Batcher();
        List<Desired.Item> right = new ArrayList<>();
        for (Desired.Item item : FolderOrder.of(part.resources(), () -> open)) {
            if (only != null && !only.contains(item.id()) || !planned.add(item.id())) {
                continue;
            }
            Optional<PlannedResource> step = turn(item, part.module(), position);
            step.ifPresentOrElse(resources::add, () -> right.add(item));
            Set<Fact<?, ?>> replaced = step.filter(any -> only == null)
                    .map(one -> replaced(one.declared().resource(), one.changes()))
                    .orElse(Set.of());
            // An earlier item that is right in the old folder has another turn in the new one.
            for (Desired.Item earlier : replaced.isEmpty() ? List.<Desired.Item>of() : List.copyOf(right)) {
                if (!Collections.disjoint(earlier.declared().resource().reads(), replaced)
                        && part.module().mustHold(earlier.declared())) {
                    if (DirectoryResource.outlasts(earlier.applied(), item.applied())) {
                        keep(earlier.applied().reads());
                    } else {
                        right.remove(earlier);
                        turn(earlier, part.module(), position).ifPresent(resources::add);
                    }
                }
            }
        }
        return resources.joined();
    }

    /** Notes that the last step leaves these facts as they were. */
    private void keep(Set<Fact<?, ?>> facts) {
        Map<Fact<?, ?>, Object> same = new HashMap<>();
        facts.forEach(fact -> same.put(fact, known.get(fact)));
        open = open.with(same);
    }

    private Optional<PlannedResource> turn(Desired.Item item, Desired module, int position) {
        DeclaredResource shown = item.declared();
        List<Problem> wrong = shown.optional() ? warnings : problems;
        Optional<LateItem> late = only == null ? module.late(item.id()) : Optional.empty();
        if (late.filter(LateItem::canWait).isPresent() && (!changing.isEmpty() || !pending.isEmpty())) {
            return Optional.of(atItsTurn(item, late.orElseThrow(), position));
        }
        List<Problem> found = late.map(one -> one.failures(known)).orElse(List.of());
        try {
            if (found.isEmpty()) {
                Optional<PlannedResource> step = resource(item, module, position);
                edits.planned(module, item, step.isPresent(), unforeseen ? null : open);
                return step;
            }
        } catch (PlanException e) {
            found = List.of(Problem.of(
                    ProblemCode.MODULE_RESOURCE,
                    shown.place(),
                    Messages.text("Planner.wouldFail", Titles.beside(item.id(), shown.title()), e.getMessage())));
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
            found = List.of(unplanned(item, e instanceof SuilException && e.getCause() != null ? e.getCause() : e));
        }
        found.stream().filter(problem -> !wrong.contains(problem)).toList().forEach(wrong::add);
        return Optional.empty();
    }

    /** The facts about the paths that have another meaning after a step with these changes. */
    private Set<Fact<?, ?>> replaced(Resource resource, List<StepChange> changes) {
        return Replaced.by(resource, changes)
                .map(folder -> paths.get().in(folder, resource))
                .orElse(Set.of());
    }

    private static Problem unplanned(Desired.Item item, Throwable thrown) {
        DeclaredResource shown = item.declared();
        String name = Titles.beside(item.id(), shown.title());
        return BuiltInResource.innermost(shown.resource()) instanceof BuiltInResource
                        || thrown instanceof ResourceType.BadResource
                ? Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        shown.place(),
                        Messages.text(
                                "Planner.cannotPlan",
                                name,
                                Objects.requireNonNullElse(thrown.getMessage(), thrown.toString())))
                : OwnCode.ofItem(name, shown.place(), item.hasSecret(), thrown);
    }

    /** An earlier change may give its fact a value, so the item is planned during the apply. It can change anything. */
    private PlannedResource atItsTurn(Desired.Item item, LateItem late, int position) {
        List<HandlerRef> notified = handlers.of(List.of(item.id()));
        handlers.notify(item.id(), notified, position);
        try {
            Work work = BuiltInResource.workOf(item.applied(), open, false);
            Set<Fact<?, ?>> replaced = replaced(item.applied(), work.changes());
            rechecks.planned(item.applied(), work, replaced);
            foresee(PathFacts.forgetting(replaced, work, open), false);
        } catch (PlanException e) {
            // It may be correct with the value.
        }
        unforeseen = true;
        return new PlannedResource(
                item.declared(),
                late.changes(item.declared()),
                List.of(),
                null,
                notified,
                true,
                asked,
                Warns.risksOf(item.declared().resource()),
                List.of(),
                null);
    }

    private Optional<PlannedResource> resource(Desired.Item item, Desired module, int position) {
        DeclaredResource shown = item.declared();
        boolean force = module.force();
        boolean secret = item.hasSecret();
        FileCheck.of(item.applied())
                .flatMap(check ->
                        check.objection(path -> FileResource.declaredContent(path, Desired.resources(desired)), known))
                .ifPresent(reason -> {
                    throw new PlanException(reason);
                });
        Optional<LaterModes.Later> mode = laterModes.of(shown.resource(), module, known);
        UnaryOperator<Resource> adapted = one -> claimed.spared(
                AdaptsToOthers.among(
                        mode.map(set -> AdaptsToOthers.creatingWith(one, set.attributes()))
                                .orElseGet(() -> laterModes.unpacking(one, module, known)),
                        asked),
                known);
        Resource publicly = adapted.apply(shown.resource());
        Resource privately = secret ? adapted.apply(item.applied()) : publicly;
        Resource wanted = secret || SecretChanges.createsSecretFile(privately, withSecrets)
                ? Confidential.of(privately)
                : privately;
        refuse(publicly.reads());
        boolean settled = shown.resource().reads().stream().allMatch(fact -> isKnown(fact, open));
        Work other = BuiltInResource.workOf(wanted, open, force);
        Optional<Work> asItIs = settled ? Optional.of(other) : planAsItIs(wanted, force);
        Work plan = asItIs.orElse(other);
        boolean undecided = plan.isNothing() != other.isNothing();
        Facts facts = asItIs.isEmpty() || plan.isNothing() ? open : known;
        plan = plan.isNothing() ? other : plan;
        boolean isDue = !plan.isNothing();
        Map<Fact<?, ?>, Boolean> later =
                conditions == null ? Map.of() : conditions.assuming(publicly, !isDue, unforeseen);
        if (!later.isEmpty()) {
            Work otherwise = BuiltInResource.workOf(wanted, facts.with(later), force);
            undecided |= isDue == otherwise.isNothing();
            facts = isDue ? facts : facts.with(later);
            plan = isDue ? plan : otherwise;
        }
        boolean mayUpgrade = plan.isNothing() && otherCandidates && AptForecast.wantsCandidates(publicly);
        if (mayUpgrade) {
            plan = BuiltInResource.workOf(wanted, facts, true);
            undecided = true;
        }
        otherCandidates |= isDue && AptForecast.choosesVersions(publicly);
        if (plan.isNothing()) {
            return Optional.empty();
        }
        List<Need> required = isDue ? publicly.needs() : List.of();
        required.forEach(need -> refuse(need.reads()));
        if (secret && !SecretChanges.scripts(privately, facts).equals(SecretChanges.scripts(publicly, facts))) {
            problems.add(SecretChanges.visible(shown));
            return Optional.empty();
        }
        Work visible = secret ? BuiltInResource.workOf(Confidential.of(publicly), facts, force) : plan;
        if (secret) {
            openSecrets.refuse(item, plan, visible, facts);
        }
        List<StepChange> changes = secret ? SecretChanges.changes(plan, visible) : plan.changes();
        List<String> missing = missing(required, privately);
        otherPackages |= AptTrials.mayChangeRepositories(publicly, plan);
        Set<Fact<?, ?>> replaced = replaced(publicly, plan.changes());
        plan = PathFacts.forgetting(replaced, plan, open);
        if (!missing.isEmpty()) {
            if (!shown.optional()) {
                foresee(plan, true);
                // The other packages of a list with a misspelt name may bring what later resources need.
                unforeseen |=
                        publicly.needs().stream().anyMatch(one -> AptTrials.decides(one) && !one.isMet(open, changed));
            }
            throw new PlanException(String.join("; ", missing));
        }
        Set<Fact<?, ?>> unsettles = unsettles(plan, replaced);
        boolean isRight =
                !mayUpgrade && (!isDue || asItIs.filter(Work::isNothing).isPresent());
        boolean mayRun = isRight && conditions != null && !module.ready() && conditions.mayRun(item);
        ResourceId recheckedAfter = isRight && !mayRun ? rechecks.causeOf(publicly) : null;
        List<AccessChange> access = recheckedAfter != null
                ? List.of()
                : SecretChanges.access(wanted, plan, secret ? publicly : null, visible, facts);
        if (recheckedAfter == null) {
            rechecks.planned(publicly, plan, replaced);
        }
        if (isDue) {
            foresee(plan, false);
        }
        if (isDue && recheckedAfter == null) {
            watcher.accept(new DueChange(item, plan));
        }
        if (conditions != null) {
            conditions.planned(publicly, isDue);
        }
        boolean quiet = BuiltInResource.innermost(item.applied()) instanceof ExplainsSteps own
                && !own.runsHandlers(plan.changes());
        List<HandlerRef> needs = quiet
                ? List.of()
                : mode.map(LaterModes.Later::resource)
                        .map(setter -> handlers.of(item.id(), setter))
                        .orElseGet(() -> handlers.of(List.of(item.id())));
        handlers.notify(item.id(), needs, position);
        List<Message> risks = new ArrayList<>(plan.risks());
        risks.retainAll(visible.risks());
        if (secret) {
            risks.removeAll(SecretChanges.falseWarnings(plan, visible, facts));
        }
        // A built-in type adds its declared risks itself, if the facts confirm them.
        if (!plan.operations().isEmpty() && !(BuiltInResource.innermost(shown.resource()) instanceof BuiltInResource)) {
            Warns.risksOf(shown.resource()).stream()
                    .filter(risk -> !risks.contains(risk))
                    .forEach(risks::add);
        }
        if (recheckedAfter == null && isDue && changing.add(module.module())) {
            risks.addAll(Remarks.risks(module, known));
        }
        return Optional.of(new PlannedResource(
                shown, changes, plan.operations(), null, needs, undecided, unsettles, risks, access, recheckedAfter));
    }

    /** Fails if a path was not read because another user can change a link in that path. Writing would fail too. */
    private void refuse(Set<Fact<?, ?>> facts) {
        for (Fact<?, ?> fact : facts) {
            if (open.has(fact) && open.get(fact) instanceof FileState file && file.refusal() != null) {
                throw new PlanException(file.refusal());
            }
        }
    }

    /** Plans the resource, assuming that earlier operations do not change its facts. Empty if planning fails. */
    private Optional<Work> planAsItIs(Resource resource, boolean force) {
        try {
            return Optional.of(BuiltInResource.workOf(resource, known, force));
        } catch (PlanException e) {
            return Optional.empty();
        }
    }

    private static <K, V> boolean isKnown(Fact<K, V> fact, Facts facts) {
        return !facts.has(fact) || fact.source().isKnown(facts.get(fact));
    }

    /** The unmet needs of the operations. Needs that depend on a secret were not read, and must not be shown. */
    private List<String> missing(List<Need> needs, Resource privately) {
        return needs.stream()
                .filter(need -> AptTrials.decides(need) ? !otherPackages : !unforeseen)
                .filter(need -> !need.isMet(open, changed))
                .filter(need -> privately.needs().stream().map(Need::reads).anyMatch(need.reads()::equals))
                .map(need -> need.message(open))
                .distinct()
                .toList();
    }

    /**
     * Records what the operations change.
     *
     * @param fails true if the operations would fail. Later resources then still see the declared state, so each
     *     mistake is reported once. They do not see uncertain changes
     */
    private void foresee(Work plan, boolean fails) {
        Facts then = open.with(plan.predicted());
        Map<Fact<?, ?>, Object> sure = new HashMap<>(plan.predicted());
        sure.keySet().removeIf(fact -> !isKnown(fact, then));
        known = known.with(sure);
        open = fails ? open.with(sure) : then;
        changed.addAll(fails ? sure.keySet() : plan.predicted().keySet());
        unforeseen |= plan.unforeseen() && !fails;
    }

    private Set<Fact<?, ?>> unsettles(Work plan, Set<Fact<?, ?>> replaced) {
        if (plan.unforeseen()) {
            return asked;
        }
        Facts then = Facts.of(plan.predicted());
        Set<Fact<?, ?>> unknown = new HashSet<>(plan.predicted().keySet());
        unknown.removeIf(fact -> isKnown(fact, then));
        unknown.addAll(replaced);
        if (unknown.isEmpty()) {
            return dependent;
        }
        unknown.addAll(dependent);
        return unknown;
    }
}
