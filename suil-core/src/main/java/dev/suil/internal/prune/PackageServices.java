package dev.suil.internal.prune;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The running services of a package that is pruned. The package goes last, but its ports may be needed before that.
 *
 * @param units their packages, by unit
 * @param resume false to stop them; true to start those again whose package has stayed after all
 */
record PackageServices(Removing pruned, Map<String, String> units, boolean resume) implements Removable {

    /** The step that stops the services that {@code pruned} takes with it; empty if there are none. */
    static Optional<PackageServices> of(Removing pruned, Facts facts) {
        Map<String, String> units = new TreeMap<>();
        if (facts.has(Dependencies.RUNNING)) {
            Set<String> going = going(pruned, facts);
            facts.get(Dependencies.RUNNING).ties().stream()
                    .filter(tie -> going.contains(tie.object()))
                    .forEach(tie -> units.put(tie.word(), tie.object()));
        }
        return units.isEmpty() ? Optional.empty() : Optional.of(new PackageServices(pruned, units, false));
    }

    private static Set<String> going(Removing pruned, Facts facts) {
        Set<String> going = new HashSet<>();
        if (pruned.past().created()
                && pruned.verdict(facts).filter(Verdict::changes).isPresent()) {
            going.add(pruned.entry().key());
            going.addAll(pruned.removable().takesAlong(facts));
        }
        return going;
    }

    PackageServices resuming() {
        return new PackageServices(pruned, units, true);
    }

    /** The ledger has nothing under its key. */
    Removing step() {
        String name = pruned.entry().name();
        return new Removing(
                pruned.entry().named((resume ? "remaining services of " : "services of ") + name), this, pruned.past());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>(resume ? Set.of() : pruned.reads());
        for (String unit : units.keySet()) {
            reads.add(SystemdUnits.of(unit));
            if (resume) {
                reads.add(Dependencies.of("unit " + unit));
            }
        }
        return reads;
    }

    @Override
    public Optional<String> note(Facts facts) {
        return Optional.of("");
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Parts parts = new Parts(facts, false);
        // A socket would start its service again, and cannot start while that runs.
        List<String> concerned = units.keySet().stream()
                .filter(unit ->
                        resume ? isInstalled(unit, facts) : going(pruned, facts).contains(units.get(unit)))
                .filter(unit -> facts.get(SystemdUnits.of(unit)).running() != resume)
                .sorted(Comparator.comparing(unit -> !unit.endsWith(".socket")))
                .toList();
        concerned.forEach(unit -> parts.add(unit, new SystemdServiceResource(unit, resume, null, null)));
        return Verdict.remove(
                resume || concerned.isEmpty()
                        ? parts.plan()
                        : parts.plan().withRisk(Message.of("UnitRemoval.risk", String.join(", ", concerned))));
    }

    private boolean isInstalled(String unit, Facts facts) {
        return facts.get(Dependencies.of("unit " + unit)).ties().stream()
                .anyMatch(tie -> tie.word().isEmpty() && tie.object().equals(units.get(unit)));
    }

    @Override
    public Footprint footprint() {
        return new Footprint(units.keySet().stream().map(Claim::unit).toList());
    }
}
