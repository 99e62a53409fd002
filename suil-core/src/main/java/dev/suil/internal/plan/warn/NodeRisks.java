package dev.suil.internal.plan.warn;

import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The risks of applying this checkout with this version of suil. They belong to no step, and a saved plan is refused
 * unless it showed them.
 */
public record NodeRisks(PlanScope scope, DeclaredNode declared, NodePlanner.Result planned) {

    /** Passes each risk, after a label that stands for its module. */
    public void forEach(BiConsumer<String, String> risks) {
        Stream.of(behind().stream().toList(), returning(), suspectChanges())
                .flatMap(List::stream)
                .forEach(risk -> risks.accept("(checkout)", risk.toString()));
        afterUpgrade().keySet().forEach(risk -> risks.accept("(upgrade)", risk.toString()));
    }

    /** What the checkout lacks of the applies to the host; empty if it lacks nothing. */
    public Optional<Message> behind() {
        Ledger ledger = declared.probe().ledger();
        return Optional.ofNullable(ledger.latest().get(DeploymentReader.workspace(declared.node())))
                .flatMap(last -> scope.checkout().behind(last, ledger.knownRevisions()))
                .or(planned.leftovers()::newerWork);
    }

    /** The steps whose meaning may have changed with this version, by the reason. */
    public Map<Message, List<ResourceId>> afterUpgrade() {
        return UpgradeRisks.of(declared, scope, planned.due());
    }

    /** The changes of access that a likely mistake in the data can explain. */
    public List<Message> suspectChanges() {
        return planned.leftovers().endedAccess().suspectChanges(planned.plan().resources()).entrySet().stream()
                .map(mistake ->
                        Message.of("NodeRisks.doubted", String.join(", ", mistake.getValue()), mistake.getKey()))
                .toList();
    }

    /** The access that a later commit has ended, and that this checkout would bring back. */
    public List<Message> returning() {
        return planned
                .leftovers()
                .endedAccess()
                .returning(planned.plan().resources(), planned.facts())
                .entrySet()
                .stream()
                .map(end -> Message.of(
                        "NodeRisks.returns",
                        Revisions.shown(
                                Revisions.commit(end.getKey()), end.getKey().contains("::")),
                        String.join(", ", end.getValue())))
                .toList();
    }
}
