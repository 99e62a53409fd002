package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.Needs;
import dev.suil.resource.Backup;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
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
record UpgradeResource(PackageManager manager, IndexFields index, boolean autoremove) implements BuiltInResource {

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
        return Footprint.of(Claim.of(id()).saved(Backup.Copy.PACKAGES).removed(Removal.NONE));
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
    public Plan plan(Facts facts, boolean force) {
        PackageUpgrades upgrades = facts.get(fact());
        List<Change> changes = new ArrayList<>();
        Map<String, UnaryOperator<PackageStatus>> then = new HashMap<>();
        if (!upgrades.known()) {
            changes.add(new Change.Attribute("packages", "installed", Messages.text("UpgradeResource.newest")));
        }
        upgrades.steps().forEach((name, step) -> {
            String to = step.to();
            changes.add(new Change.Attribute(
                    name,
                    step.from() == null ? "absent" : step.from(),
                    to == null ? Messages.text("UpgradeResource.unneeded") : to));
            then.put(name, is -> new PackageStatus(to != null, to, is.provider(), to));
        });
        if (changes.isEmpty() && !force) {
            return Plan.nothing();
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
        return new Plan(changes, operations, predicted, true);
    }
}
