package dev.suil.ssh.internal.released;

import dev.suil.internal.declared.BuiltInHandlers;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.database.MariadbUserType;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.node.PlanCopies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows in which today's plan of a node is more exact than that of a release up to 0.6.0. The apply does the same, so
 * they must not make it refuse the saved plan.
 */
public record CorrectedRows(SavedPlan plan, NodePlan planned, UnaryOperator<String> wording) {

    private static final Set<String> LATER_RISKS =
            Set.of("OpenSecret.readable", "MountResource.hides", "PackageRemoval.shared");

    /** The start of each {@code risk} of a ready module that needs no review, and that 0.6.0 lacked. */
    private static final Pattern LATER_RISK_ITEM =
            Pattern.compile("[^:]+: (Redis has no persistence|these sites leave the data, and are switched off"
                    + "|these people keep the rights that other files of sudo)");

    /** Returns {@code now} without these risks, and without the upgrades that a new pin or source of apt may bring. */
    public PlannedNode asSaved(PlannedNode today, PlannedNode saved) {
        PlannedNode now = isUpTo060(plan) ? withAccountsAsSaved(withoutLaterRisks(today), saved) : today;
        if (!isOlder(plan)) {
            return isUpTo060(plan) ? withoutRiskOfDownloads(now) : now;
        }
        Set<String> upgrades = planned.resources().stream()
                .filter(step -> step.undecided()
                        && AptForecast.wantsCandidates(step.declared().resource()))
                .map(step -> step.id().toString())
                .collect(Collectors.toCollection(HashSet::new));
        saved.resources().forEach(step -> upgrades.remove(step.resource()));
        Set<String> risks = ReleasedPlan.risks(
                        planned.modules(),
                        step -> true,
                        risk -> LATER_RISKS.stream().anyMatch(risk::is),
                        wording)
                .collect(Collectors.toSet());
        return PlanCopies.of(
                now,
                now.resources().stream()
                        .filter(step -> !upgrades.contains(step.resource()))
                        .toList(),
                now.handlers().stream()
                        .filter(handler -> has(saved, handler) || !isOnlyFor(upgrades, handler))
                        .toList(),
                now.risks().stream().filter(risk -> !risks.contains(risk)).toList());
    }

    /** Returns {@code saved} without the restart of a service whose unit file is pruned. That restart did nothing. */
    public PlannedNode withoutIdleHandlers(PlannedNode saved, PlannedNode now) {
        if (!isOlder(plan)) {
            return saved;
        }
        Set<String> stopped = planned.resources().stream()
                .flatMap(step -> step.declared().resource() instanceof Removing removal
                                && removal.removable() instanceof FileRemoval file
                        ? file.unit().stream()
                        : Stream.empty())
                .map(unit -> unit.replaceFirst("\\.service$", ""))
                .collect(Collectors.toSet());
        return PlanCopies.of(
                saved,
                saved.resources(),
                saved.handlers().stream()
                        .filter(one -> has(now, one) || !stopped.contains(BuiltInHandlers.service(one.handler())))
                        .toList(),
                saved.risks());
    }

    /** Returns {@code saved} without the folders that 0.6.0 planned again after an archive, and without their handlers. */
    public PlannedNode withoutKeptFolders(PlannedNode saved, PlannedNode now, List<Desired> desired) {
        if (!isUpTo060(plan)) {
            return saved;
        }
        Set<String> undecided = saved.resources().stream()
                .filter(PlannedNode.Resource::undecided)
                .map(PlannedNode.Resource::resource)
                .collect(Collectors.toCollection(HashSet::new));
        now.resources().forEach(step -> undecided.remove(step.resource()));
        Set<String> folders = new HashSet<>();
        Set<HandlerRef> notified = new HashSet<>();
        Handlers handlers = new Handlers(desired);
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (undecided.contains(item.id().toString())
                        && planned.resources().stream()
                                .anyMatch(step -> DirectoryResource.outlasts(
                                        item.applied(), step.declared().resource()))) {
                    folders.add(item.id().toString());
                    item.declared()
                            .notifies()
                            .forEach(
                                    name -> handlers.find(module.module(), name).ifPresent(notified::add));
                }
            }
        }
        return PlanCopies.of(
                saved,
                saved.resources().stream()
                        .filter(step -> !folders.contains(step.resource()))
                        .toList(),
                saved.handlers().stream()
                        .filter(one -> has(now, one) || !notified.contains(new HandlerRef(one.module(), one.handler())))
                        .toList(),
                saved.risks());
    }

    /** Returns {@code saved} with the {@link MovedSteps} at today's places. */
    public PlannedNode inTodaysOrder(PlannedNode saved, PlannedNode now, NodePlanner.Result result) {
        return isUpTo060(plan) ? MovedSteps.asToday(saved, now, result) : saved;
    }

    /** No release up to 0.6.0 named a reboot, or a private key that is lost or readable, as a risk. */
    private PlannedNode withoutLaterRisks(PlannedNode now) {
        List<String> risks = new ArrayList<>(now.risks());
        risks.removeIf(risk -> LATER_RISK_ITEM.matcher(risk).lookingAt());
        ReleasedPlan.risks(
                        planned.modules(),
                        step -> true,
                        risk -> risk.is("KeyRisks.lost") || risk.is("OpenSecret.key"),
                        wording)
                .forEach(risks::remove);
        planned.modules()
                .forEach(module -> module.handlers().stream()
                        .flatMap(
                                handler -> StepSummaries.risks(handler.handler().name()))
                        .forEach(risk -> risks.remove(module.module() + ": " + risk.in(wording))));
        return PlanCopies.of(now, now.resources(), now.handlers(), risks);
    }

    /** 0.6.0 replaced the same files, and kept no copy. */
    private PlannedNode withoutRiskOfDownloads(PlannedNode now) {
        List<String> risks = new ArrayList<>(now.risks());
        ReleasedPlan.risks(planned.modules(), step -> true, risk -> risk.is("Downloads.notOwn"), wording)
                .forEach(risks::remove);
        return PlanCopies.of(now, now.resources(), now.handlers(), risks);
    }

    /** Up to 0.6.0, the module {@code mariadb} dropped an old account with other fields, and no risk named a definer. */
    private PlannedNode withAccountsAsSaved(PlannedNode now, PlannedNode saved) {
        Set<String> dropped = planned.resources().stream()
                .filter(step -> step.declared().resource() instanceof MariadbUserType user
                        && user.replacedBy().isPresent()
                        && Step.of(step).changes(StepChange.Aspect.REMOVAL))
                .map(step -> step.id().toString())
                .collect(Collectors.toSet());
        Map<String, @Nullable String> digests = new HashMap<>();
        saved.resources().stream()
                .filter(step -> dropped.contains(step.resource()))
                .forEach(step -> digests.put(step.resource(), step.digest()));
        List<String> risks = new ArrayList<>(now.risks());
        ReleasedPlan.risks(
                        planned.modules(),
                        step -> true,
                        risk -> risk.is("MariadbDefiners.dropped") || risk.is("MariadbDefiners.revoked"),
                        wording)
                .forEach(risks::remove);
        return PlanCopies.of(
                now,
                now.resources().stream()
                        .map(step -> PlanCopies.of(
                                step,
                                step.changes(),
                                step.undecided(),
                                digests.getOrDefault(step.resource(), step.digest())))
                        .toList(),
                now.handlers(),
                risks);
    }

    /** Whether a release up to 0.6.0 has saved it. */
    public static boolean isUpTo060(@Nullable SavedPlan plan) {
        return plan != null && ReleasedPlan.version(plan).matches("0\\.[1-6]\\..*");
    }

    /** Whether a release up to 0.5.0 has saved it. */
    public static boolean isOlder(@Nullable SavedPlan plan) {
        return plan != null && ReleasedPlan.version(plan).matches("0\\.[1-5]\\..*");
    }

    private boolean isOnlyFor(Set<String> steps, PlannedNode.Handler handler) {
        return planned.modules().stream()
                .flatMap(module -> module.handlers().stream())
                .filter(one -> one.handler().equals(new HandlerRef(handler.module(), handler.handler())))
                .allMatch(one -> !one.pending()
                        && one.notifiedBy().stream().map(Object::toString).allMatch(steps::contains));
    }

    private static boolean has(PlannedNode node, PlannedNode.Handler handler) {
        return node.handlers().stream()
                .anyMatch(other -> other.module().equals(handler.module())
                        && other.handler().equals(handler.handler()));
    }
}
