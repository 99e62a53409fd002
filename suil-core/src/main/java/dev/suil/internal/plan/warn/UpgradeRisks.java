package dev.suil.internal.plan.warn;

import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleTemplates;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.UpgradeReview;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.SshdFiles;
import dev.suil.internal.types.folder.SyncRemoval;
import dev.suil.internal.types.lines.DropIns;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.OldFilesRemoval;
import dev.suil.internal.types.system.SysctlRemoval;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the changes that need a review because an older suil made the host's last whole apply. Such a change may come from
 * the upgrade of suil, and not from an edit of the data.
 */
public final class UpgradeRisks {

    private UpgradeRisks() {}

    /**
     * Returns each risk with the steps that have it. A risk names only a module, so the rest of a failed plan has no risk
     * that the plan lacked.
     */
    public static Map<Message, List<ResourceId>> of(DeclaredNode declared, PlanScope scope, NodeWork plan) {
        Declarer declarer = scope.declarer();
        UpgradeReview review = declared.probe().memory().review();
        Map<Message, List<ResourceId>> risks = new LinkedHashMap<>();
        for (ModuleWork part : review == UpgradeReview.NONE ? List.<ModuleWork>of() : plan.modules()) {
            for (PlannedResource step : part.resources()) {
                if (step.changes().isEmpty()) {
                    continue; // it is only forced
                }
                // A removal has no place: any condition or loop of its module may have dropped the item.
                String module = step.declared().resource() instanceof Removing removal
                        ? removal.entry().applied().module()
                        : part.module();
                Optional<Message> risk = review == UpgradeReview.ALL_CHANGES
                        ? Optional.of(Message.of("UpgradeRisks.any", module))
                        : declarer.code(declared.node(), module)
                                .flatMap(code -> changedMeaning(code, module, step))
                                .or(() -> changedValue(declared, module, step))
                                .or(() -> changedRule(module, step))
                                .or(() -> Optional.of(Message.of("UpgradeRisks.left", module))
                                        .filter(any -> !scope.prune() && removesMore(declared, scope, step)));
                risk.ifPresent(one ->
                        risks.computeIfAbsent(one, any -> new ArrayList<>()).add(step.id()));
            }
        }
        return risks;
    }

    /** Whether the step removes what format 2 would have left. */
    private static boolean removesMore(DeclaredNode declared, PlanScope scope, PlannedResource step) {
        if (!(step.declared().resource() instanceof Removing removal)) {
            return BuiltInResource.innermost(step.declared().resource()) instanceof ArchiveResource archive
                    && archive.removesByDefault(step.changes());
        }
        LedgerEntry entry = removal.entry();
        Removable removable = removal.removable();
        boolean adopted = entry.provenance() != LedgerEntry.Provenance.CREATED && removal.endsAccess();
        if (scope.overruled().test(entry.name())) {
            return false;
        } else if (adopted && DeploymentReader.statedAdoption(declared.node()).isEmpty()) {
            return true;
        }
        return entry.leftover()
                || !scope.declarer().isWhole()
                || !entry.removal().revoked()
                        && (!DeploymentReader.prunes(declared.node())
                                || entry.applied().workspace().isEmpty())
                || removable instanceof SyncRemoval
                || removable instanceof OldFilesRemoval
                || removable instanceof SysctlRemoval sysctl && sysctl.isForwarding()
                || removable
                        .wholePath()
                        .filter(path -> DropIns.isOfSshd(path) || DropIns.isOfSudo(path))
                        .isPresent();
    }

    private static Optional<Message> changedRule(String module, PlannedResource step) {
        Resource resource = BuiltInResource.innermost(step.declared().resource());
        if (CommandResource.hasVariablesForConditions(resource)) {
            return Optional.of(Message.of("UpgradeRisks.conditions", module));
        } else if (resource instanceof Forecastable own && own.followsItsSource(step.changes())) {
            return Optional.of(Message.of("UpgradeRisks.source", module));
        }
        return step.id().type().equals("line")
                        && SshdFiles.written(resource)
                                .map(SshdFiles.Written::anchor)
                                .filter(Anchor::inSshd)
                                .isPresent()
                ? Optional.of(Message.of("UpgradeRisks.sshd", module))
                : Optional.empty();
    }

    private static Optional<Message> changedValue(DeclaredNode declared, String name, PlannedResource step) {
        String id = step.declared().resource() instanceof Removing removal
                ? removal.entry().resource()
                : step.id().toString();
        return declared.desired().stream()
                .filter(module -> module.module().equals(name))
                .filter(module ->
                        module.formatTwo() != null && module.formatTwo().differ(module, id))
                .findFirst()
                .map(module -> Message.of("UpgradeRisks.value", name));
    }

    private static Optional<Message> changedMeaning(LoadedModule code, String module, PlannedResource step) {
        if (code.isReady()) {
            return Optional.of(Message.of("UpgradeRisks.ready", module));
        }
        return ModuleTemplates.of(code).rendersWithoutJinja(step.place())
                ? Optional.of(
                        step.declared().resource() instanceof Removing
                                ? Message.of("UpgradeRisks.removal", module)
                                : Message.of("UpgradeRisks.template", module))
                : Optional.empty();
    }
}
