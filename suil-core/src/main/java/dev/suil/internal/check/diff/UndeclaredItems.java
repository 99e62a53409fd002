package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.plan.StepDescriptions;
import dev.suil.internal.state.prune.AssumedLeftovers;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeFacts;
import dev.suil.internal.step.StepFacts;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.plan.StepInfo.Certainty;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The steps for an item that has left a module, on a host that has the old revision. */
record UndeclaredItems(BothRevisions node, Losses losses) {

    List<DiffStep> steps(ComparedModule module, Difference found, List<DeclaredResource> old) {
        String subject = found.subject();
        Losses.Loss loss = losses.of(old, true);
        boolean elsewhere = !node.now(subject).isEmpty();
        if (elsewhere && !loss.goes() || found.kind() == Difference.Kind.REMOVED && node.isBroken()) {
            return List.of();
        }
        DeclaredResource was = old.get(0);
        Kind kind = !loss.goes() ? Kind.NONE : elsewhere ? Kind.CHANGE : Kind.REMOVE;
        List<AccessChange> access = !loss.goes() || module.traces().mayBeRenamed(subject)
                ? List.of()
                : new DeclaredAccess(module, subject, node)
                        .of(was).orElse(loss.access()).stream()
                                .map(one -> found.doubt() != null
                                        ? one.dependingOn(AccessChange.Condition.HOST)
                                        : loss.needsPruning() ? one.dependingOn(AccessChange.Condition.PRUNING) : one)
                                .toList();
        List<String> risks = loss.risks().stream().map(Message::toString).toList();
        // Only a service that suil has started from its own unit file is sure to stop.
        boolean mayBeFound = loss.risks().stream().anyMatch(risk -> risk.is("UnitRemoval.risk"))
                && was.resource().footprint().claims().stream()
                        .noneMatch(claim -> claim.kind().equals("unit")
                                && !node.old("file /etc/systemd/system/" + claim.name())
                                        .isEmpty());
        StepFacts facts = StepDescriptions.of(module.name(), was.resource(), kind)
                .with(found.doubt() == null || kind == Kind.NONE ? Certainty.CERTAIN : Certainty.UNDECIDED, null)
                .withDangers(access, mayBeFound ? List.of() : risks);
        facts = facts.withChanges(DetailFacts.of(found, facts, ResourceFields.of(was), Map.of(), false));
        List<String> remarks = new ArrayList<>();
        if (loss.goes() || !loss.stays().isEmpty()) {
            remarks.add(Messages.text("UndeclaredItems.undeclared"));
        }

        loss.stays().stream()
                .limit(1)
                .forEach(why -> remarks.add(
                        loss.goes()
                                ? Messages.text("UndeclaredItems.partStays", why)
                                : Messages.text("UndeclaredItems.stays", why)));
        List<DiffStep> steps = new ArrayList<>();
        steps.add(DiffStep.of(found, facts, loss.handlers(), remarks, mayBeFound ? risks : List.of(), was.title())
                .ifPruned(loss.needsPruning(), loss.caveats()));
        loss.cleaners().stream()
                .filter(by -> BuiltInResource.innermost(by.declared().resource()) instanceof DirectoryResource folder
                        && folder.purge())
                .forEach(by -> steps.add(cleared(by, found)));
        return steps;
    }

    private static DiffStep cleared(AssumedLeftovers.Cleaner by, Difference removal) {
        Resource folder = by.declared().resource();
        Difference difference = new Difference(
                Difference.Kind.CHANGED,
                by.module(),
                folder.id().toString(),
                List.of(new Difference.Detail(by.path(), "present", "absent", null)),
                List.of(),
                removal.doubt(),
                null,
                removal.causes(),
                List.of());
        StepFacts facts = StepDescriptions.of(by.module(), folder, Kind.CHANGE)
                .with(removal.doubt() == null ? Certainty.CERTAIN : Certainty.UNDECIDED, null)
                .withChanges(List.of(ChangeFacts.PLAIN));
        return DiffStep.of(difference, facts, by.declared().notifies(), List.of(), List.of(), null);
    }
}
