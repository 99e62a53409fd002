package dev.suil.internal.diff;

import dev.suil.data.Mapping;
import dev.suil.internal.diff.DiffStep.Scope;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the differences in one node's modules into steps, on a host that has the old revision. */
final class NodeForecast {

    private final BothRevisions node;
    private final Edits edits;
    private final Losses losses;
    private final Lazy<Handlers> handlers;

    /** The other items that are read again, such as those in a folder that a step replaces. */
    private final List<DiffStep> readAgain = new ArrayList<>();

    private NodeForecast(List<ModuleComparison.Result> modules, BothRevisions node, Edits edits) {
        this.node = node;
        this.edits = edits;
        this.losses = new Losses(modules, node);
        this.handlers = new Lazy<>(() -> new Handlers(node.now.built()));
    }

    static List<DiffStep> of(List<ModuleComparison.Result> modules, BothRevisions node, Edits edits) {
        NodeForecast forecast = new NodeForecast(modules, node, edits);
        List<DiffStep> all = new ArrayList<>();
        modules.forEach(result -> all.addAll(forecast.steps(result.module(), result.differences())));
        Set<String> acting = all.stream()
                .filter(step -> step.summary().kind() != Kind.NONE)
                .map(step -> step.summary().resource())
                .collect(Collectors.toCollection(HashSet::new));
        forecast.readAgain.stream()
                .filter(step -> acting.add(step.summary().resource()))
                .forEach(all::add);
        return all;
    }

    private List<DiffStep> steps(ComparedModule module, List<FoundDifference> differences) {
        ModuleComparison.Input was = node.was.get(module.name());
        ModuleComparison.Input is = node.is.get(module.name());
        List<DiffStep> steps = new ArrayList<>();
        differences.stream()
                .collect(Collectors.groupingBy(FoundDifference::subject, LinkedHashMap::new, Collectors.toList()))
                .forEach((subject, found) -> {
                    if (module.old(subject).isEmpty() && module.now(subject).isEmpty()) {
                        found.forEach(one -> steps.add(OtherSteps.ofModule(module, one)));
                    } else {
                        new ObjectForecast(node, module, found, losses)
                                .steps(is != null && isCopy(is.code(), module, subject))
                                .forEach(step -> (step.listed() ? steps : readAgain).add(step));
                    }
                });
        Optional<DiffStep> values = is == null
                ? Optional.empty()
                : new TypedValues(edits)
                        .of(module.name(), was == null ? null : was.configuration(), is.configuration());
        // A ready module gets a password only from its data. Its scripts merely speak of one.
        boolean named = module.isReady()
                || values.filter(step -> !step.summary().risks().isEmpty()).isPresent();

        Map<String, String> variables = new HashMap<>();
        List<Mapping> configurations = node.configurations(module.name()).toList();
        configurations.forEach(configuration -> variables.putAll(EnvironmentSecret.byDigest(configuration)));
        Optional<UnaryOperator<String>> passwords = FieldRows.passwordsOf(configurations);
        Set<String> certain = steps.stream()
                .flatMap(step -> step.handlers().stream())
                .filter(handler -> handler.certainty() == Certainty.CERTAIN)
                .map(StepSummary::name)
                .collect(Collectors.toSet());
        Predicate<String> written =
                is != null && node.isNew() ? edits.written(is.code(), module.traces()) : any -> true;
        Scope own = is == null ? Scope.DROPPED_MODULE : was == null ? Scope.NEW_MODULE : Scope.OWN;
        // The other modules are declared only for a service of which this one says nothing.
        Handlers ofModule = new Handlers(List.of(module.is().built));
        List<DiffStep> shown = new ArrayList<>();
        for (DiffStep step : steps) {
            DiffStep masked = passwords.isEmpty() && variables.isEmpty()
                    ? step
                    : step.masked(text -> EnvironmentSecret.named(
                            passwords.orElse(UnaryOperator.identity()).apply(text), variables));
            shown.add((named ? masked : withPassword(masked))
                    .in(
                            written.test(step.difference().subject()) ? own : Scope.NEW_NODE,
                            needed(step.handlers(), certain, ofModule)));
        }
        values.ifPresent(step -> shown.add(step.in(node.isNew() ? Scope.NEW_NODE : own, List.of())));
        return shown;
    }

    /** Whether a subject is the copy of a file that the commit has not written. */
    private boolean isCopy(ModuleCode code, ComparedModule module, String subject) {
        return module.now(subject).stream()
                        .anyMatch(one -> one.fields().keySet().containsAll(Set.of("source", "content")))
                && !edits.touchesFiles(code, module.traces().reads(subject));
    }

    /** A handler runs once, a restart does the work of a reload, and a stopped service needs neither. */
    private List<StepSummary> needed(List<StepSummary> notified, Set<String> certain, Handlers own) {
        return notified.stream()
                .filter(one -> HandlerRef.service(one.name()) == null
                        || !(own.knowsState(one.name()) ? own : handlers.get())
                                .isIdle(new HandlerRef(one.module(), one.name())))
                .filter(one -> certain.stream()
                        .noneMatch(other -> !other.equals(one.name()) && HandlerRef.covers(other, one.name())))
                .map(one -> certain.contains(one.name()) ? one.with(Certainty.CERTAIN, null) : one)
                .toList();
    }

    /** Adds a risk if the step brings a password that is not encrypted. */
    private static DiffStep withPassword(DiffStep step) {
        StepSummary summary = step.summary();
        String name = FieldRows.name(summary.name());
        boolean adds = name.contains(PlainSecretMask.MARK)
                || step.changes().stream()
                        .flatMap(one -> Stream.concat(
                                Stream.ofNullable(one.to()),
                                Objects.toString(one.diff(), "").lines().filter(NodeForecast::isNewSetting)))
                        .anyMatch(text -> text.contains(PlainSecretMask.MARK));
        if (!adds || summary.kind() == Kind.REMOVE || step.difference().kind() == FoundDifference.Kind.REMOVED) {
            return step;
        }
        List<String> risks = new ArrayList<>(summary.risks());
        risks.add(Messages.text("NodeForecast.password", summary.type() + " " + name));
        return step.with(step.difference(), summary.withDangers(summary.access(), risks));
    }

    /** The comments of a package's configuration have examples of passwords. */
    private static boolean isNewSetting(String line) {
        return line.startsWith("+") && !line.matches("(?s)\\+\\h*(#|;|//).*");
    }
}
