package dev.suil.internal.types.packages;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Warns;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Upgrades all installed packages to their newest versions.
 *
 * @param autoremove true to also remove dependencies that no package needs any more
 */
record UpgradeResource(PackageManager manager, IndexFields index, boolean autoremove) implements Forecastable, Warns {

    @Override
    public ResourceId id() {
        return new ResourceId("upgrade", "all");
    }

    private Fact<?, PackageUpgrades> fact() {
        return manager.upgrades(this);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(fact()));
        reads.addAll(manager.alsoReads(List.of(), new PackageState.Latest(), PackageOptions.NONE));
        return reads;
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.of(id()).saved(Backup.PACKAGES).removed(Removal.NONE));
    }

    @Override
    public List<Need> needs() {
        return List.of(new Need(
                Set.of(fact()),
                facts -> facts.get(fact()).known(),
                manager instanceof ListedPackages listed
                        ? Messages.text("UpgradeResource.cannotAsk", listed.query())
                        : Messages.text("UpgradeResource.cannotList"),
                Needs.filesBelow("/etc/"),
                AptUpdateErrors::explanation));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        PackageUpgrades upgrades = facts.get(fact());
        List<StepChange> changes = new ArrayList<>();
        Map<String, UnaryOperator<PackageStatus>> then = new HashMap<>();
        if (!upgrades.known()) {
            changes.add(StepChange.of("packages", "installed", Message.of("UpgradeResource.newest")));
        }
        upgrades.steps().forEach((name, step) -> {
            String to = step.to();
            changes.add(StepChange.of(
                    name,
                    step.from() == null ? "absent" : step.from(),
                    to == null ? Message.of("UpgradeResource.unneeded") : to));
            then.put(name, is -> new PackageStatus(to != null, to, is.provider(), to));
        });
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        List<Operation> operations = new ArrayList<>();
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(PackageManager.known(then, facts));
        manager.repair(facts, predicted).ifPresent(repair -> {
            changes.add(0, PackageResource.INTERRUPTED);
            operations.add(repair);
        });
        operations.add(Operation.of(Messages.text("UpgradeResource.upgrade"), manager.upgrade(this)));
        predicted.putAll(PackageResource.unsettled(facts));
        predicted.put(fact(), PackageUpgrades.NONE);
        return new Work(changes, operations, predicted, true);
    }

    @Override
    public List<String> warnings(Facts facts) {
        return facts.has(fact()) && facts.get(fact()).stale() ? List.of(Messages.text("Apt.staleIndex")) : List.of();
    }

    @Override
    public boolean followsItsSource(List<StepChange> changes) {
        return index.newest(null).optional();
    }

    @Override
    public Set<Object> decisions() {
        return autoremove ? Set.of(id(), "autoremove") : Set.of(id());
    }
}
