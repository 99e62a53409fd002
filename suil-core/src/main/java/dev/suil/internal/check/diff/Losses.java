package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.plan.StepDescriptions;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.prune.AssumedLeftovers;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInSource;
import dev.suil.internal.types.base.PredictedAccess;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.plan.StepInfo.Effect;
import dev.suil.resource.Access;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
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
     * @param cleaners the declared resources that delete it
     * @param caveats how a host differs that had the access before suil
     */
    record Loss(
            boolean goes,
            List<String> stays,
            boolean needsPruning,
            List<AccessChange> access,
            List<Message> risks,
            List<String> handlers,
            List<AssumedLeftovers.Cleaner> cleaners,
            Set<String> caveats) {

        static final Loss NONE =
                new Loss(false, List.of(), false, List.of(), List.of(), List.of(), List.of(), Set.of());
    }

    private final AssumedHost host = new AssumedHost();
    private final Map<String, List<AssumedLeftovers.Fate>> fates = new HashMap<>();
    private final Set<List<?>> given = new HashSet<>();
    private final boolean prunes;
    private final boolean adopts;

    /** The old declarations of the modules that the node no longer has. */
    private final Set<DeclaredResource> ofDroppedModules = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The folders that archives have shared, also those of several modules. */
    private final Lazy<SharedFolders> shared;

    Losses(List<ModuleComparison.Result> modules, BothRevisions node) {
        this.shared = new Lazy<>(() -> new SharedFolders(List.of(
                node.without("", true).map(BothRevisions.Owned::declared).toList())));
        List<Desired> old = new ArrayList<>();
        for (ModuleComparison.Result result : modules) {
            ComparedModule module = result.module();
            List<DeclaredResource> losing = result.differences().stream()
                    .map(Difference::subject)
                    .distinct()
                    .filter(subject -> !module.old(subject).isEmpty()
                            && AssumedLeftovers.losesClaims(module.old(subject), module.now(subject)))
                    .flatMap(subject -> module.old(subject).stream())
                    .map(this::named)
                    .toList();
            if (!losing.isEmpty()) {
                old.add(BothRevisions.desired(module.name(), module.before(), losing));
                if (node.desired().stream().noneMatch(now -> now.module().equals(module.name()))) {
                    ofDroppedModules.addAll(losing);
                }
            }
            for (DeclaredResource one : losing) {
                EditEffect.of(List.of(), one).access().forEach(access -> given.add(access.identity()));
                host.apply(one.resource());
            }
        }
        this.prunes = !old.isEmpty() && DeploymentReader.prunes(node.node());
        this.adopts = !old.isEmpty() && DeploymentReader.adoptsAccess(node.node());
        if (!old.isEmpty()) {
            AssumedLeftovers.of(old, node.desired(), Side.context(node.node()), this::answers)
                    .forEach(fate -> fates.computeIfAbsent(fate.resource(), any -> new ArrayList<>())
                            .add(fate));
        }
    }

    private DeclaredResource named(DeclaredResource old) {
        return SharedFolders.archive(old).isPresent() ? shared.get().named(old) : old;
    }

    /** A custom source may have no answer for an empty host. Its object then counts as unreadable. */
    private Facts answers(Set<Fact<?, ?>> asked) {
        return host.facts(asked.stream()
                .filter(fact -> fact.source() instanceof BuiltInSource<?, ?>)
                .toList());
    }

    /** Empty if the declarations of {@code subject} lose nothing that pruning would look at. */
    Loss of(List<DeclaredResource> old, boolean undeclared) {
        List<AssumedLeftovers.Fate> own = old.stream()
                .map(this::named)
                .map(one -> one.resource().id().toString())
                .distinct()
                .flatMap(id -> fates.getOrDefault(id, List.of()).stream())
                .toList();
        if (own.isEmpty()) {
            return Loss.NONE;
        }
        Set<AccessChange> access = new LinkedHashSet<>();
        List<Message> risks = new ArrayList<>();
        Set<String> handlers = new LinkedHashSet<>();
        Set<String> caveats = new LinkedHashSet<>();
        boolean goes = false;
        boolean needsPruning = false;
        for (AssumedLeftovers.Fate fate : own) {
            Desired.Item step = fate.removal();
            boolean conditional = !prunes && !fate.revoked();
            if (step != null || fate.stays() == null && (fate.clearedBy() != null || undeclared && !isKept(own))) {
                goes = true;
                needsPruning |= conditional;
                List<AccessChange> ending = step == null ? ending(old) : List.of();
                Work work = step == null
                        ? null
                        : host.plan(step.applied(), Map.of()).orElse(null);
                if (step != null && work != null) {
                    ending = PredictedAccess.of(step.applied(), host.before(step.applied()), work);
                    StepDescriptions.risks(step.applied(), work.risks()).forEach(risks::add);
                    handlers.addAll(step.declared().notifies());
                } else if (fate.clearedBy() == null) {
                    old.forEach(one -> handlers.addAll(one.notifies()));
                }
                if (fate.clearedBy() == null) {
                    ending.forEach(one -> caveat(one, old).ifPresent(caveats::add));
                }
                ending.stream()
                        .filter(one -> one.way() != Access.Way.ACCOUNT || given.contains(one.identity()))
                        .forEach(
                                one -> access.add(conditional ? one.dependingOn(AccessChange.Condition.PRUNING) : one));
            }
        }
        return new Loss(
                goes,
                own.stream()
                        .flatMap(fate -> Stream.ofNullable(fate.stays()))
                        .distinct()
                        .toList(),
                needsPruning,
                List.copyOf(access),
                risks,
                List.copyOf(handlers),
                own.stream()
                        .flatMap(fate -> Stream.ofNullable(fate.clearedBy()))
                        .toList(),
                caveats);
    }

    private Optional<String> caveat(AccessChange ended, List<DeclaredResource> old) {
        if (ended.way() == Access.Way.PORT || ended.way() == Access.Way.OTHER_PORTS) {
            return Optional.empty();
        } else if (!adopts) {
            return Optional.of(Messages.text("Losses.foundStays"));
        } else if (ended.way() == Access.Way.ACCOUNT) {
            return Optional.of(Messages.text("Losses.foundAccount"));
        }
        return Optional.of(Messages.text("Losses.foundWaits")).filter(any -> ofDroppedModules.containsAll(old));
    }

    private static boolean isKept(List<AssumedLeftovers.Fate> parts) {
        return parts.stream().anyMatch(fate -> fate.stays() != null || fate.removal() != null);
    }

    /** All access that the old declarations gave. */
    private static List<AccessChange> ending(List<DeclaredResource> old) {
        return old.stream()
                .flatMap(one -> EditEffect.of(List.of(), one).access().stream())
                .filter(one -> one.effect() == Effect.BEGINS)
                .map(one -> AccessChange.of(Effect.ENDS, one.way(), one.who(), one.what()))
                .toList();
    }
}
