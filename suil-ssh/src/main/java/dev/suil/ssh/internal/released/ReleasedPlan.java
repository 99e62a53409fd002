package dev.suil.ssh.internal.released;

import dev.suil.Node;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.released.PlanDigests;
import dev.suil.internal.released.stored.ReleasedText;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.step.Step;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.RunAs;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.node.PlanCopies;
import dev.suil.ssh.internal.node.RunContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A saved plan of a release up to 0.4.0, with what a node needs today.
 *
 * @param pending the handlers that earlier applies left pending
 */
public record ReleasedPlan(
        SavedPlan plan, RunContext context, Node node, NodePlanner.Result planned, Set<HandlerRef> pending) {
    private static final Pattern SHORTENED = Pattern.compile("(?s)(.*) and \\d+ more");

    /** The risks that 0.2.0 did not show, although it showed others of their steps. */
    private static final Set<String> LATER_RISKS = Set.of(
            "RollbackPrechecks.tooLarge",
            "UnitRemoval.risk",
            "FileRisks.emptied",
            "PackageRemoval.risk",
            "PackageRemoval.displaced",
            "PackageRemoval.lost",
            "PackageResource.displaces");

    public static boolean is(SavedPlan plan) {
        return version(plan).matches("0\\.[1-4]\\..*");
    }

    /** Whether a run applies a plan of 0.3.0 or earlier, and must show its steps as that version did. */
    public static boolean isBefore040(@Nullable SavedPlan plan) {
        return plan != null && version(plan).matches("0\\.[23]\\.0");
    }

    static String version(SavedPlan plan) {
        return Objects.toString(plan.suil(), "0.2.0");
    }

    /** The templates of its messages, by today's keys. Plans up to 0.3.0 do not list their own. */
    public static Map<String, String> messages(SavedPlan plan) {
        Map<String, String> messages = new HashMap<>();
        (plan.messages().isEmpty() ? ReleasedText.messages() : plan.messages())
                .forEach((key, text) -> messages.put(key.replaceFirst("^Foresight[.]", "RollbackPrechecks."), text));
        return messages;
    }

    /** The wording of the operations' names. No plan binds it, but 0.4.0 listed it, and a stored key is never dropped. */
    public static Map<String, String> wordingOfOperations(Collection<PlannedNode> nodes) {
        return ReleasedText.usedIn(nodes.stream()
                .flatMap(node -> node.resources().stream())
                .flatMap(step -> step.operations().stream())
                .collect(Collectors.toSet()));
    }

    /** The digests of today's steps, as 0.3.0 and 0.4.0 computed them. */
    public Map<String, String> digests() {
        return PlanDigests.of(planned.plan(), planned.desired(), planned.facts());
    }

    /** False if a step with this digest leads to another state than {@code resource}. */
    public boolean mayBeOf(Resource resource, @Nullable String digest) {
        return PlanDigests.mayBeOf(resource, digest)
                || withOwnScripts().contains(resource.id().toString());
    }

    /** Returns {@code saved} with what its release did not show of {@code now}, and without its reloads of systemd. */
    public PlannedNode completed(PlannedNode saved, PlannedNode now, UnaryOperator<String> wording) {
        Map<String, List<ShownChange>> changes = new HashMap<>();
        now.resources().forEach(step -> changes.putIfAbsent(step.resource(), step.changes()));
        return PlanCopies.of(
                saved,
                saved.resources().stream()
                        .map(step -> PlanCopies.of(
                                step,
                                completed(step.changes(), changes.getOrDefault(step.resource(), List.of())),
                                step.undecided(),
                                coversScripts() && reloads(step) ? null : step.digest()))
                        .toList(),
                saved.handlers().stream()
                        .filter(one -> !one.handler().equals(UnitFiles.RELOAD_OF_APP.name())
                                || now.handlers().stream()
                                        .anyMatch(other -> other.handler().equals(one.handler())))
                        .toList(),
                // This risk follows from a field, which the digest of its step covers.
                Stream.concat(
                                saved.risks().stream(),
                                risks(
                                        planned.plan().modules(),
                                        step -> true,
                                        risk -> risk.is("UserAbsent.homeLost"),
                                        wording))
                        .toList());
    }

    /** No release showed the mode of a file that an edit creates. */
    private static List<ShownChange> completed(List<ShownChange> old, List<ShownChange> now) {
        List<ShownChange> whole = old.stream()
                .map(change -> now.stream()
                        .filter(other -> isSame(change, other))
                        .findFirst()
                        .orElse(change))
                .toList();
        List<ShownChange> withoutNewModes = now.stream()
                .filter(change -> change.from() != null || !change.what().matches("(.* )?mode"))
                .toList();
        return whole.equals(withoutNewModes) ? now : whole;
    }

    /** Releases up to 0.3.0 named five of the files that go. The risk of the step has their number. */
    private static boolean isSame(ShownChange old, ShownChange now) {
        Matcher some = SHORTENED.matcher(Objects.toString(old.from(), ""));
        boolean shortened = old.what().matches("(.* )?(others|files)")
                && some.matches()
                && Objects.toString(now.from(), "").startsWith(some.group(1) + ", ");
        return old.secret() == now.secret()
                && old.what().equals(now.what())
                && (shortened || Objects.equals(old.from(), now.from()))
                && Objects.equals(old.to(), now.to())
                && Objects.equals(old.diff(), now.diff());
    }

    /** A removal reloaded systemd in its last operation. */
    private static boolean reloads(PlannedNode.Resource step) {
        return step.resource().startsWith(Removing.TYPE + " ")
                && step.operations().contains("reload systemd");
    }

    /** Returns {@code now} as the release would have saved it. */
    public PlannedNode asSaved(PlannedNode now, PlannedNode reviewed, UnaryOperator<String> wording) {
        PlannedNode then = now;
        if (coversScripts()) {
            Set<String> known = risks(
                            planned.due().modules(),
                            step -> !(step.declared().resource() instanceof RunAs),
                            risk -> LATER_RISKS.stream().noneMatch(risk::is),
                            wording)
                    .collect(Collectors.toSet());
            then = new OlderPlan(
                            plan.format(),
                            PlanDigests.ofScripts(planned.desired(), planned.facts(), pending),
                            shownInFull())
                    .asSaved(now, reviewed, risk -> !known.contains(risk));
        } else if (version(plan).equals("0.3.0")) {
            then = OlderPlan.withRemovalsAsSaved(now, reviewed);
        }
        Map<String, @Nullable String> saved = new HashMap<>();
        reviewed.resources().forEach(step -> saved.put(step.resource(), step.digest()));
        reviewed.handlers().forEach(one -> saved.put(key(one), one.digest()));
        saved.keySet().retainAll(withOwnScripts());
        return PlanCopies.of(
                then,
                then.resources().stream()
                        .map(step -> PlanCopies.of(
                                step,
                                step.changes(),
                                step.undecided(),
                                saved.getOrDefault(step.resource(), step.digest())))
                        .toList(),
                then.handlers().stream()
                        .map(one -> new PlannedNode.Handler(
                                one.module(),
                                one.handler(),
                                one.undecided(),
                                saved.getOrDefault(key(one), one.digest())))
                        .toList(),
                then.risks());
    }

    private static String key(PlannedNode.Handler handler) {
        return "handler " + new HandlerRef(handler.module(), handler.handler());
    }

    /**
     * The validated files and the handlers of ready modules. Their digests cover scripts of suil that may have been
     * corrected, and bind nothing else that the plan does not show, except for a secret.
     */
    private Set<String> withOwnScripts() {
        Set<String> steps = new HashSet<>();
        for (Desired module : planned.desired()) {
            if (context.declarer()
                    .code(node, module.module())
                    .filter(LoadedModule::isReady)
                    .isPresent()) {
                module.resources().stream()
                        .filter(item -> BuiltInResource.innermost(item.applied()) instanceof FileResource
                                && item.declared().fields().containsKey("validate")
                                && !item.hasSecret())
                        .forEach(item -> steps.add(item.id().toString()));
                module.handlers().forEach((name, handler) -> {
                    if (!handler.hasSecret()) {
                        steps.add("handler " + new HandlerRef(module.module(), name));
                    }
                });
            }
        }
        return steps;
    }

    /** Whether 0.2.0 made it. */
    private boolean coversScripts() {
        return plan.format() == 1 || version(plan).equals("0.2.0");
    }

    static Stream<String> risks(
            List<ModulePlan> modules,
            Predicate<PlannedResource> steps,
            Predicate<Message> risks,
            UnaryOperator<String> wording) {
        return modules.stream()
                .flatMap(module -> module.resources().stream()
                        .filter(steps)
                        .flatMap(step -> Step.of(step).risks().stream())
                        .filter(risks)
                        .map(risk -> module.module() + ": " + risk.in(wording)));
    }

    /** The built-in handlers, and the resources whose content is sent as a stream: a plan shows its digest. */
    private Set<String> shownInFull() {
        Set<String> steps = new HashSet<>();
        for (ModulePlan module : planned.plan().modules()) {
            module.resources().stream()
                    .filter(resource -> resource.operations().stream()
                            .map(Operation::inputBytes)
                            .anyMatch(input -> input != null && !input.isInMemory()))
                    .forEach(resource -> steps.add(resource.id().toString()));
            module.handlers().stream()
                    .filter(handler -> Desired.handler(planned.desired(), handler.handler())
                            .isEmpty())
                    .forEach(handler -> steps.add("handler " + handler.handler()));
        }
        return steps;
    }
}
