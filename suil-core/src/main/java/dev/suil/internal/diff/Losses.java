package dev.suil.internal.diff;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.show.StepSummaries;
import dev.suil.internal.prune.AssumedLeftovers;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What becomes of the objects that a node's edited declarations no longer claim. Pruning's own rules decide. */
final class Losses {

    /**
     * @param goes whether pruning removes something
     * @param stays why the rest stays
     * @param needsPruning whether only a run that prunes removes it
     * @param cleaners the purged folders that delete it
     * @param caveats how a host differs that had the object before suil
     */
    record Loss(
            boolean goes,
            List<String> stays,
            boolean needsPruning,
            List<AccessChange> access,
            List<Message> risks,
            List<String> possibleRisks,
            List<StepSummary> handlers,
            List<AssumedLeftovers.Cleaner> cleaners,
            Set<String> caveats) {

        static final Loss NONE =
                new Loss(false, List.of(), false, List.of(), List.of(), List.of(), List.of(), List.of(), Set.of());
    }

    private final AssumedHost host = new AssumedHost(Facts.none());
    private final Map<String, List<AssumedLeftovers.Fate>> fates = new HashMap<>();
    private final BothRevisions node;

    /** The access that each old declaration has given. */
    private final Map<ResourceId, List<AccessChange>> given = new HashMap<>();

    Losses(List<ModuleComparison.Result> modules, BothRevisions node) {
        this.node = node;
        List<Desired> old = new ArrayList<>();
        for (ModuleComparison.Result result : modules) {
            ComparedModule module = result.module();
            List<ModuleItems.Item> losing = result.differences().stream()
                    .map(FoundDifference::subject)
                    .distinct()
                    .filter(subject -> !module.old(subject).isEmpty()
                            && AssumedLeftovers.losesClaims(module.old(subject), module.now(subject)))
                    .flatMap(subject -> node.old(module, subject).stream())
                    .filter(item -> item.module().equals(module.name()))
                    .toList();
            losing.forEach(one -> given.computeIfAbsent(one.planned().id(), id -> host.apply(one.planned())));
            old.add(module.was().with(losing.stream()));
        }
        if (!given.isEmpty()) {
            AssumedLeftovers.of(old, node.now.desired(), Side.context(node.node), this::answers)
                    .forEach(fate -> fates.computeIfAbsent(fate.resource(), any -> new ArrayList<>())
                            .add(fate));
        }
    }

    /** A custom source may have no answer for an empty host. Its object then counts as unreadable. */
    private Facts answers(Set<Fact<?, ?>> asked) {
        return host.facts(asked.stream()
                .filter(fact -> fact.source() instanceof BuiltInSource<?, ?>)
                .toList());
    }

    /** @param declarations the old ones of an object, in all modules */
    Loss of(String module, List<ModuleItems.Item> declarations, boolean undeclared) {
        List<ModuleItems.Item> old = declarations.stream()
                .filter(item -> item.module().equals(module))
                .toList();
        List<AssumedLeftovers.Fate> own = old.stream()
                .map(item -> item.planned().id().toString())
                .distinct()
                .flatMap(id -> fates.getOrDefault(id, List.of()).stream())
                .toList();
        if (own.isEmpty()) {
            return Loss.NONE;
        }
        List<AccessChange> all = declarations.stream()
                .flatMap(item -> given.getOrDefault(item.planned().id(), List.of()).stream())
                .filter(one -> one.effect() == Effect.BEGINS)
                .map(one -> AccessChange.of(Effect.ENDS, one.way(), one.who(), one.what()))
                .toList();
        Set<AccessChange> access = new LinkedHashSet<>();
        List<Message> risks = new ArrayList<>();
        Set<String> handlers = new LinkedHashSet<>();
        Set<String> caveats = new LinkedHashSet<>();
        boolean adopts = DeploymentReader.adoptsAccess(node.node);
        boolean goes = false;
        boolean needsPruning = false;
        for (AssumedLeftovers.Fate fate : own) {
            Desired.Item step = fate.removal();
            boolean conditional = !DeploymentReader.prunes(node.node)
                    && !fate.revoked()
                    && !(fate.endsAccess() && DeploymentReader.endsAccess(node.node));
            if (step != null || fate.stays() == null && (fate.clearedBy() != null || undeclared && !isKept(own))) {
                goes = true;
                needsPruning |= conditional;
                List<AccessChange> ending = step == null ? all : List.of();
                Work work = step == null
                        ? null
                        : host.plan(step.applied(), Map.of()).orElse(null);
                if (step != null && work != null) {
                    ending = PredictedAccess.of(step.applied(), host.before(step.applied()), work);
                    StepSummaries.risks(step.applied(), work.risks()).forEach(risks::add);
                    handlers.addAll(step.declared().notifies());
                } else if (fate.clearedBy() == null) {
                    old.forEach(one -> handlers.addAll(one.declared().notifies()));
                }
                if (fate.clearedBy() == null) {
                    ending.forEach(one -> caveat(one).ifPresent(caveats::add));
                    if (ending.isEmpty() && undeclared) {
                        caveats.add(adopts ? Messages.text("Losses.foundFiles") : Messages.text("Losses.foundAll"));
                    }
                }
                ending.stream()
                        .filter(one -> one.way() != Way.ACCOUNT || all.contains(one))
                        .forEach(
                                one -> access.add(conditional ? one.dependingOn(AccessChange.Condition.PRUNING) : one));
            }
        }
        // Only a service whose unit file is declared, and counts as suil's, is sure to stop.
        boolean mayBeFound = risks.stream().anyMatch(risk -> risk.is("UnitRemoval.risk"))
                && (!adopts
                        || old.get(0).planned().footprint().claims().stream()
                                .noneMatch(claim -> claim.kind().equals("unit")
                                                && node.old.has("file /etc/systemd/system/" + claim.name())
                                        || claim.name().startsWith("/etc/systemd/system/")));
        return new Loss(
                goes,
                own.stream()
                        .flatMap(fate -> Stream.ofNullable(fate.stays()))
                        .distinct()
                        .toList(),
                needsPruning,
                List.copyOf(access),
                mayBeFound ? List.of() : risks,
                mayBeFound ? risks.stream().map(Message::toString).toList() : List.of(),
                StepSummaries.handlers(module, handlers),
                own.stream()
                        .flatMap(fate -> Stream.ofNullable(fate.clearedBy()))
                        .filter(by -> DirectoryPurge.folderOf(by.declared().resource())
                                .isPresent())
                        .toList(),
                caveats);
    }

    private Optional<String> caveat(AccessChange ended) {
        if (ended.way() == Way.PORT || ended.way() == Way.OTHER_PORTS) {
            return Optional.empty();
        } else if (!DeploymentReader.adoptsAccess(node.node)) {
            return Optional.of(Messages.text("Losses.foundStays"));
        }
        return Optional.of(Messages.text("Losses.foundAccount")).filter(any -> ended.way() == Way.ACCOUNT);
    }

    private static boolean isKept(List<AssumedLeftovers.Fate> parts) {
        return parts.stream().anyMatch(fate -> fate.stays() != null || fate.removal() != null);
    }
}
