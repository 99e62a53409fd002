package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.diff.DiffStep.Scope;
import dev.suil.internal.declared.BuiltInHandlers;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.plan.FormerOrder;
import dev.suil.internal.plan.StepDescriptions;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepFacts;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.Replaced;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.internal.types.remark.Remark;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.problem.Problem;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the differences in one node's modules into steps, on a host that has the old revision. */
final class NodeForecast {

    private final BothRevisions node;
    private final Edits edits;
    private final Losses losses;
    private final List<ModuleComparison.Result> modules;
    private final List<DiffStep> steps = new ArrayList<>();
    /** The other items that these steps affect, such as those in a folder that one replaces. */
    private final List<DiffStep> readAgain = new ArrayList<>();

    private NodeForecast(List<ModuleComparison.Result> modules, BothRevisions node, Edits edits) {
        this.modules = modules;
        this.node = node;
        this.edits = edits;
        this.losses = new Losses(modules, node);
    }

    static List<DiffStep> of(List<ModuleComparison.Result> modules, BothRevisions node, Edits edits) {
        return new NodeForecast(modules, node, edits).steps();
    }

    /** The warnings of {@link FormerOrder} for the handlers of these steps. */
    static List<Problem> warnings(List<DiffStep> steps, BothRevisions node) {
        Predicate<String> isReady = module -> node.input(module)
                .map(input -> input.code().loaded())
                .filter(LoadedModule::isReady)
                .isPresent();
        List<DiffStep> notifying = steps.stream()
                .filter(step -> !step.handlers().isEmpty() && step.facts().certainty() != Certainty.RECHECKED)
                .toList();
        // Without two handlers, the other modules need not be declared.
        if (node.isNew()
                || notifying.stream().allMatch(step -> isReady.test(step.facts().module()))
                || notifying.stream().mapToInt(step -> step.handlers().size()).sum() < 2) {
            return List.of();
        }
        Set<ResourceId> changing = notifying.stream()
                .flatMap(step -> node.now(step.difference().subject()).stream())
                .map(item -> item.declared().resource().id())
                .collect(Collectors.toSet());
        return FormerOrder.warnings(node.desired(), changing, module -> isReady.test(module.module()));
    }

    private List<DiffStep> steps() {
        List<DiffStep> all = new ArrayList<>();
        for (ModuleComparison.Result result : modules) {
            String name = result.module().name();
            steps.clear();
            Set<String> seen = new HashSet<>();
            result.differences().forEach(one -> add(result.module(), one, seen.add(one.subject())));
            Optional<DiffStep> values = node.input(name)
                    .flatMap(input -> new TypedValues(edits)
                            .of(
                                    name,
                                    node.oldInput(name)
                                            .map(ModuleComparison.Input::configuration)
                                            .orElse(null),
                                    input.configuration()));
            boolean named =
                    values.filter(step -> !step.facts().risks().isEmpty()).isPresent();
            Scope scope = scope(name);
            Set<String> passwords = new HashSet<>();
            Map<String, String> variables = new HashMap<>();
            Stream.concat(node.oldInput(name).stream(), node.input(name).stream())
                    .forEach(input -> {
                        passwords.addAll(PlainSecretMask.valuesIn(input.configuration()));
                        variables.putAll(EnvironmentSecret.byDigest(input.configuration()));
                    });
            withoutNeedlessHandlers(result.module(), steps).stream()
                    .map(step -> passwords.isEmpty()
                            ? step
                            : DetailFacts.mapped(step, text -> PlainSecretMask.without(passwords, text)))
                    .map(step -> variables.isEmpty()
                            ? step
                            : DetailFacts.mapped(step, text -> EnvironmentSecret.named(text, variables)))
                    .forEach(step -> all.add((named ? step : withPassword(step)).in(scope)));
            values.ifPresent(step -> all.add(step.in(scope)));
        }
        Set<String> acting = all.stream()
                .filter(step -> step.facts().kind() != Kind.NONE)
                .map(step -> step.facts().resource())
                .collect(Collectors.toCollection(HashSet::new));
        readAgain.stream().filter(step -> acting.add(step.facts().resource())).forEach(all::add);
        return all;
    }

    private Scope scope(String module) {
        Optional<ModuleComparison.Input> input = node.input(module);
        if (input.isEmpty()) {
            return Scope.DROPPED_MODULE;
        } else if (node.isNew() && !edits.touches(input.get().code())) {
            return Scope.NEW_NODE;
        }
        return node.oldInput(module).isEmpty() ? Scope.NEW_MODULE : Scope.OWN;
    }

    /** @param first false for the unknown fields of a subject whose known ones have their own difference */
    private void add(ComparedModule module, Difference difference, boolean first) {
        String subject = difference.subject();
        List<DeclaredResource> old = module.old(subject);
        List<DeclaredResource> now = module.now(subject);
        if (old.isEmpty() && now.isEmpty()) {
            steps.add(OtherSteps.ofModule(module, difference));
        } else if (now.isEmpty()) {
            steps.addAll(new UndeclaredItems(node, losses).steps(module, difference, old));
        } else {
            declared(module, difference, first);
        }
    }

    private void declared(ComparedModule module, Difference found, boolean first) {
        String subject = found.subject();
        List<DeclaredResource> edited = module.edited(subject);
        DeclaredResource now = edited.isEmpty() ? module.now(subject).get(0) : edited.get(edited.size() - 1);
        List<DeclaredResource> old = module.old(subject);
        Difference difference = found;
        EditEffect effect;
        if (old.isEmpty() && !node.old(subject).isEmpty()) {
            // It has moved here, or another module has it too. Only other values are a change.
            old = node.old(subject).stream().map(BothRevisions.Owned::declared).toList();
            effect = EditEffect.of(old, now);
            List<Difference> other = new ResourceComparison(module.name(), module.isReady())
                    .of(
                            new Declarations(List.of(old.get(old.size() - 1)), Map.of()),
                            new Declarations(List.of(now), Map.of()));
            boolean moved = node.now(subject).size() <= old.size();
            if (other.isEmpty() || effect.certainty() == null && !moved) {
                return;
            }
            difference = moved && found.doubt() == null
                    ? DifferenceCopies.placed(other.get(0), found.causes(), List.of())
                    : found;
        } else {
            effect = module.effect(subject, now);
            if (found.kind() == Difference.Kind.ADDED && !old.isEmpty() && effect.certainty() == null) {
                return;
            }
        }
        Losses.Loss loss = first ? losses.of(old, false) : Losses.Loss.NONE;
        // An unknown condition or field can make any difference.
        Certainty certainty =
                difference.doubt() != null ? Certainty.UNDECIDED : loss.goes() ? Certainty.CERTAIN : effect.certainty();
        boolean checks = BuiltInResource.innermost(now.resource()) instanceof BuiltInResource own
                && own.role() == StepRole.CHECK;
        Kind kind = certainty == null || checks
                ? Kind.NONE
                : StepDescriptions.isAbsent(now)
                        ? Kind.REMOVE
                        : effect.runs()
                                ? Kind.RUN
                                : old.stream().allMatch(StepDescriptions::isAbsent) ? Kind.CREATE : Kind.CHANGE;
        List<AccessChange> access = new ArrayList<>();
        if (first && kind != Kind.NONE) {
            Optional<List<AccessChange>> declared = new DeclaredAccess(module, subject, node).of(now);
            access.addAll(declared.orElse(effect.access()));
            access.addAll(loss.access());
            if (access.isEmpty() && kind == Kind.REMOVE && certainty == Certainty.UNDECIDED) {
                access.addAll(OtherSteps.mayEnd(now));
            }
            // The known lines of a file count, whatever its unknown ones turn out to be.
            boolean sure = certainty == Certainty.CERTAIN
                    || declared.isPresent()
                            && !EditEffect.isKnown(now)
                            && module.traces().isUnconditional(subject);
            access.replaceAll(one -> sure ? one : one.dependingOn(AccessChange.Condition.HOST));
        }
        List<Message> risks = new ArrayList<>(first ? effect.risks() : List.of());
        risks.addAll(loss.risks());
        if (first && kind != Kind.NONE) {
            risks.addAll(OtherSteps.openSecret(now, node, module.name()));
        }
        StepFacts facts = StepDescriptions.of(module.name(), now.resource(), kind)
                .with(kind == Kind.NONE ? Certainty.CERTAIN : Objects.requireNonNull(certainty), null)
                .withDangers(access, risks.stream().map(Message::toString).toList());
        Map<String, Object> before = old.isEmpty() ? Map.of() : ResourceFields.of(old.get(old.size() - 1));
        Optional<String> source = unchangedSource(module.name(), now).filter(any -> kind == Kind.CREATE);
        facts = facts.withChanges(
                DetailFacts.of(difference, facts, before, ResourceFields.of(now), source.isPresent()));
        List<String> remarks = new ArrayList<>();
        difference.details().stream()
                .filter(detail -> detail.what().equals(EditsWithoutEffect.DETAIL))
                .forEach(detail -> remarks.add(String.valueOf(detail.to())));

        boolean acts = first && kind != Kind.NONE && (effect.certainty() != null || difference.doubt() != null);
        List<String> possible = first && (acts || checks) ? possibleRisks(old, now, risks) : List.of();
        steps.add(
                DiffStep.of(difference, facts, acts ? now.notifies() : loss.handlers(), remarks, possible, now.title())
                        .ifPruned(effect.certainty() == null && loss.needsPruning(), loss.caveats()));
        Replaced folder = effect.replaced();
        if (acts && folder != null && !node.isNew()) {
            for (BothRevisions.Owned item : node.in(folder, now.resource())) {
                readAgain.add(affected(
                        item, folder.wholly(), Messages.text("NodeForecast.replaced", folder.path()), difference));
            }
        }
        if (acts && !node.isNew() && AptForecast.choosesVersions(now.resource())) {
            node.without(subject, false)
                    .filter(item -> AptForecast.wantsCandidates(item.declared().resource()))
                    .forEach(item ->
                            readAgain.add(affected(item, true, Messages.text("NodeForecast.candidates"), found)));
        }
    }

    /** @param likely false if the item is only read again, as in a folder whose old content stays */
    private static DiffStep affected(BothRevisions.Owned item, boolean likely, String why, Difference cause) {
        DeclaredResource declared = item.declared();
        StepFacts facts = StepDescriptions.of(item.module(), declared.resource(), Kind.CHANGE);
        facts = facts.with(
                        facts.role() == StepRole.COMMAND
                                ? Kind.RUN
                                : StepDescriptions.isAbsent(declared) ? Kind.REMOVE : Kind.CHANGE)
                .with(likely ? Certainty.UNDECIDED : Certainty.RECHECKED, likely ? null : cause.subject());
        Difference difference = new Difference(
                Difference.Kind.CHANGED,
                item.module(),
                facts.resource(),
                List.of(),
                List.of(),
                why,
                null,
                cause.causes(),
                List.of());
        return DiffStep.of(difference, facts, declared.notifies(), List.of(), List.of(), declared.title())
                .unlisted();
    }

    /** What the declaration warns of, and the assumed host does not show. */
    private List<String> possibleRisks(List<DeclaredResource> old, DeclaredResource now, List<Message> found) {
        Resource own = BuiltInResource.innermost(now.resource());
        Set<String> risks = new LinkedHashSet<>(now.resource().declaredRisks());
        found.forEach(risk -> risks.remove(risk.toString()));
        if (own instanceof BuiltInResource builtIn && (builtIn.hasStandingRisks() || own instanceof Remark)) {
            old.forEach(one -> one.resource().declaredRisks().forEach(risks::remove));
        }
        if (own instanceof AuthorizedKeyResource keys
                && !risks.isEmpty()
                && isNewUser(keys.file().user())) {
            risks.clear(); // a new account has no other keys
        }
        if (old.stream()
                .anyMatch(one ->
                        BuiltInResource.innermost(one.resource()) instanceof FileResource file && !file.absent())) {
            risks.remove(Messages.text("FileResource.mayBeDirectory"));
        }
        return List.copyOf(risks);
    }

    private boolean isNewUser(String name) {
        return node.old("user " + name).isEmpty() && !node.now("user " + name).isEmpty();
    }

    /** The name of the file that a resource copies, unless the commit has written that file. */
    private Optional<String> unchangedSource(String module, DeclaredResource declared) {
        ModuleFolder folder =
                node.input(module).map(input -> input.code().folder()).orElse(null);
        return folder != null
                        && declared.fields().get("source") instanceof String name
                        && declared.fields().containsKey("content")
                        && !edits.touches(folder.place("files/" + name))
                        && node.input(module)
                                .filter(input -> !isFolderOfCommit(input, name, declared))
                                .isPresent()
                ? Optional.of(name)
                : Optional.empty();
    }

    /** A file of a copied folder has only the folder as its source. */
    private boolean isFolderOfCommit(ModuleComparison.Input input, String source, DeclaredResource declared) {
        ModuleFolder folder = Objects.requireNonNull(input.code().folder());
        String path = declared.resource().id().name();
        return IntStream.range(0, path.length())
                .filter(at -> path.charAt(at) == '/')
                .anyMatch(at ->
                        edits.touches(folder.place("files/" + source.replaceFirst("/$", "") + path.substring(at))));
    }

    /** A handler runs once, a restart does the work of a reload, and a stopped service needs neither. */
    private List<DiffStep> withoutNeedlessHandlers(ComparedModule module, List<DiffStep> steps) {
        Lazy<Handlers> own = new Lazy<>(() -> new Handlers(List.of(BothRevisions.desired(
                module.name(), module.after(), module.after().certain()))));
        Lazy<Handlers> all = new Lazy<>(() -> new Handlers(node.desired()));
        // The other modules are declared only for a service of which this one says nothing.
        Predicate<String> isIdle = name -> BuiltInHandlers.service(name) != null
                && (own.get().knowsState(name) ? own : all).get().isIdle(new HandlerRef(module.name(), name));
        Set<String> certain = steps.stream()
                .flatMap(step -> step.handlers().stream())
                .filter(handler -> handler.certainty() == Certainty.CERTAIN)
                .map(StepFacts::name)
                .collect(Collectors.toSet());
        return steps.stream()
                .map(step -> step.withHandlers(step.handlers().stream()
                        .filter(handler -> !isIdle.test(handler.name()))
                        .filter(handler -> certain.stream()
                                .noneMatch(other ->
                                        !other.equals(handler.name()) && BuiltInHandlers.covers(other, handler.name())))
                        .map(handler ->
                                certain.contains(handler.name()) ? handler.with(Certainty.CERTAIN, null) : handler)
                        .toList()))
                .toList();
    }

    private static DiffStep withPassword(DiffStep step) {
        if (!DetailFacts.addsPassword(step.difference())
                        && !PlainSecretMask.ofName(step.facts().name()).contains(PlainSecretMask.MARK)
                || step.facts().kind() == Kind.REMOVE
                || step.difference().kind() == Difference.Kind.REMOVED) {
            return step;
        }
        List<String> risks = new ArrayList<>(step.facts().risks());
        risks.add(Messages.text(
                "NodeForecast.password",
                step.facts().type() + " " + PlainSecretMask.ofName(step.facts().name())));
        return step.with(step.facts().withDangers(step.facts().access(), risks));
    }
}
