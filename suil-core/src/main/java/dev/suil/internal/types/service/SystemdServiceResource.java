package dev.suil.internal.types.service;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A systemd unit. Null values are left unchanged. The unit may be missing if an earlier operation can install it.
 *
 * @param unit its full name, such as {@code nginx.service}
 * @param running true to start it, false to stop it
 * @param enabled true to start it at boot; a unit that cannot be enabled counts as correct either way
 * @param masked true to make it impossible to start
 */
public record SystemdServiceResource(
        String unit,
        @Nullable Boolean running,
        @Nullable Boolean enabled,
        @Nullable Boolean masked) implements ExplainsSteps, KeepsInUse, Warns, Partial {

    /** The files from which systemd loads or generates its units. */
    private static final String[] UNIT_SOURCES = {
        "/etc/systemd/",
        "/run/systemd/",
        "/usr/lib/systemd/",
        "/lib/systemd/",
        "/usr/local/lib/systemd/",
        "/etc/containers/systemd/",
        "/usr/share/containers/systemd/",
        "/etc/init.d/",
        "/etc/fstab",
        "/etc/crypttab"
    };

    public SystemdServiceResource {
        unit = SystemdUnitName.full(unit);
        if (Boolean.TRUE.equals(masked) && (Boolean.TRUE.equals(running) || Boolean.TRUE.equals(enabled))) {
            throw new BadResource(Messages.text("SystemdServiceResource.maskedConflict"));
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("service", unit);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(SystemdUnits.of(unit));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.unit(unit).removed(UnitRemoval.stated(unit, running, enabled, masked)));
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        return earlier instanceof SystemdServiceResource other
                        && (Boolean.TRUE.equals(masked) && !other.uses().isEmpty()
                                || Boolean.TRUE.equals(other.masked) && !uses().isEmpty())
                ? Optional.of(Messages.text("SystemdServiceResource.maskedConflict"))
                : Optional.empty();
    }

    @Override
    public List<Need> needs() {
        if (!Boolean.TRUE.equals(running) && !Boolean.TRUE.equals(enabled)) {
            return List.of();
        }
        Need there = Need.of(
                SystemdUnits.of(unit),
                is -> !is.load().equals("not-found"),
                Messages.text("SystemdServiceResource.missingUnit", unit));
        Need sound = Need.of(
                SystemdUnits.of(unit),
                is -> !is.isRejected(),
                Messages.text("SystemdServiceResource.cannotLoad", unit));
        Predicate<Fact<?, ?>> sources = Needs.filesBelow(UNIT_SOURCES);
        return List.of(there.orBroughtBy(sources.and(fact -> !isDropIn(fact))), sound.orBroughtBy(sources));
    }

    /** A drop-in can repair a unit, but does not make one. Its folder also counts as a change of the folder above. */
    private static boolean isDropIn(Fact<?, ?> fact) {
        return fact.key() instanceof FileKey file
                && file.path().matches(".*\\.(service|socket|timer)\\.d(/.*)?|.*/systemd/system");
    }

    @Override
    public Set<String> uses() {
        return needs().isEmpty() ? Set.of() : Set.of("unit " + unit);
    }

    @Override
    public List<String> warnings(Facts facts) {
        if (!facts.has(SystemdUnits.of(unit))) {
            return List.of();
        }
        SystemdUnit is = facts.get(SystemdUnits.of(unit));
        List<String> warnings = new ArrayList<>();
        if (is.file().equals("generated-unwanted") && Boolean.TRUE.equals(enabled)) {
            warnings.add(Messages.text("SystemdServiceResource.notAtBoot"));
        }
        for (String part : Boolean.TRUE.equals(running) ? is.otherFailedParts(facts) : List.<String>of()) {
            if (!facts.has(SystemdUnits.of(part))) {
                warnings.add(Messages.text("SystemdServiceResource.failedPart", part));
            }
        }
        return warnings;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        SystemdUnit before = facts.get(SystemdUnits.of(unit));
        boolean startsOrEnables = Boolean.TRUE.equals(running) && !before.running() || Boolean.TRUE.equals(enabled);
        if (masked == null && before.masked() && startsOrEnables) {
            throw new PlanException(Messages.text("SystemdServiceResource.masked", unit));
        }
        Steps steps = new Steps(before, force);
        if (masked != null && !masked) {
            steps.step(
                    Aspect.OTHER, "masked", false, steps.unit.masked(), "unmask", is -> with(is, "loaded", "disabled"));
        }
        // This comes first because it may fail, in which case the unit is not enabled either.
        if (running != null) {
            boolean differs = running ? !before.works(facts) : before.running();
            steps.step(
                    Aspect.ACTIVITY, "running", running, differs, running ? "start" : "stop", this::startedOrStopped);
        }
        if (enabled != null) {
            boolean differs = enabled ? !steps.unit.enabled() && !steps.unit.fixed() : steps.unit.mayBeEnabled();
            steps.step(
                    Aspect.OTHER,
                    "enabled",
                    enabled,
                    differs,
                    enabled ? "enable" : "disable",
                    is -> with(
                            is,
                            is.load().equals("not-found") ? "loaded" : is.load(),
                            enabled ? "enabled" : "disabled"));
        }
        if (masked != null && masked) {
            // This is last because masking does not stop a unit, and a masked unit cannot be disabled.
            steps.step(Aspect.OTHER, "masked", true, !steps.unit.masked(), "mask", is -> with(is, "masked", "masked"));
        }
        if (steps.operations.isEmpty()) {
            return Work.nothing();
        }
        Work plan = new Work(steps.changes, steps.operations, Map.of(SystemdUnits.of(unit), steps.unit), true);
        return masked != null && !masked && before.masked()
                ? AllOrNothing.of(
                        Messages.text("SystemdServiceResource.unmask", unit),
                        plan,
                        List.of("/etc/systemd/system/" + unit, "/run/systemd/system/" + unit),
                        "systemctl daemon-reload\n")
                : plan;
    }

    private SystemdUnit startedOrStopped(SystemdUnit is) {
        return Boolean.TRUE.equals(running)
                ? new SystemdUnit(
                        is.load().equals("not-found") || is.isRejected() ? "loaded" : is.load(),
                        "active",
                        "running",
                        is.file())
                : new SystemdUnit(is.load(), "inactive", "dead", is.file());
    }

    private static SystemdUnit with(SystemdUnit is, String load, String file) {
        return new SystemdUnit(load, is.active(), is.sub(), file, is.health());
    }

    /** Collects the operations, and the state of the unit after them. */
    private final class Steps {
        private final List<StepChange> changes = new ArrayList<>();
        private final List<Operation> operations = new ArrayList<>();
        private final boolean force;
        private SystemdUnit unit;

        Steps(SystemdUnit unit, boolean force) {
            this.unit = unit;
            this.force = force;
        }

        void step(
                Aspect aspect,
                String what,
                boolean wanted,
                boolean differs,
                String verb,
                UnaryOperator<SystemdUnit> after) {
            if (differs) {
                changes.add(StepChange.flag(aspect, what, wanted));
                unit = after.apply(unit);
            }
            if (differs || force) {
                operations.add(SystemdScripts.operation(verb, SystemdServiceResource.this.unit));
            }
        }
    }

    @Override
    public StepRole role() {
        return StepRole.SERVICE;
    }
}
