package dev.suil.internal.types.nixos;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.nixos.NixosHosts.Systems;
import dev.suil.internal.types.nixos.NixosType.Goal;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The generation of a NixOS host. A handler activates it, so a failed activation stays pending. A run builds the system
 * and copies it to the host before it plans this resource.
 *
 * @param source the Nix file, or the module folder for a flake
 * @param staged whether handlers run later; then the operation itself selects the system for the next boot
 */
public record NixosResource(NixosType fields, Path source, Goal goal, BuiltSystem system, boolean staged)
        implements PreparedResource, BuiltInResource {

    /** Space for the Nix database and suil's state, in addition to the system's files. */
    private static final long RESERVE = 16L << 20;

    /** A host has one system, whatever its file is called. */
    @Override
    public ResourceId id() {
        return new ResourceId(NixosType.NAME, "system");
    }

    public NixosResource built(BuiltSystem built, boolean handlersLater) {
        return new NixosResource(fields, source, goal, built, handlersLater);
    }

    /**
     * Returns this resource with the {@code goal} from its module's data, so that {@code --set} can override it for a
     * run.
     */
    @Override
    public NixosResource configured(Mapping configuration) {
        Value value = configuration.entries().get("goal");
        if (value == null || value instanceof Scalar empty && empty.isNull()) {
            return this;
        }
        for (Goal other : Goal.values()) {
            if (value instanceof Scalar word && word.text().equalsIgnoreCase(other.name())) {
                return new NixosResource(fields, source, other, system, staged);
            }
        }
        throw new SuilException(
                List.of(Problem.of(ProblemCode.MODULE_CONFIG, value.origin(), Messages.text("NixosResource.badGoal"))));
    }

    @Override
    public String built() {
        return system.path() + " " + goal.name() + " " + staged;
    }

    @Override
    public boolean isPrepared() {
        return !system.equals(BuiltSystem.UNKNOWN);
    }

    @Override
    public Map<String, Operation> handlers() {
        Map<String, Operation> handlers = new LinkedHashMap<>();
        handlers.put(NixosHosts.ACTIVATE, activation());
        handlers.put(NixosHosts.CHECK, unitCheck());
        return handlers;
    }

    @Override
    public Set<String> checks() {
        return Set.of(NixosHosts.CHECK);
    }

    public Fact<BuiltSystem, Systems> host() {
        return NixosHosts.of(system);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(host());
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.of(id())
                .saved(Backup.script(Bundled.script(NixosResource.class, "nixos-backup.sh")))
                .removed(Removal.NONE));
    }

    @Override
    public List<String> notifies() {
        return List.of(NixosHosts.ACTIVATE);
    }

    /**
     * The reason the host cannot accept the system; empty if it can. Other resources cannot fix this, because the
     * system is copied before they run.
     */
    public Optional<String> obstacle(Systems host) {
        long needed = system.size(host.missing()) * 9 / 8 + RESERVE; // files take whole blocks
        if (!host.hasNix()) {
            return Optional.of(Messages.text("NixosResource.noNix"));
        } else if (!host.isNixos()) {
            return Optional.of(Messages.text("NixosResource.notNixos"));
        }
        return host.missing().isEmpty() || needed <= host.free()
                ? Optional.empty()
                : Optional.of(Messages.text("NixosResource.noSpace", BuiltSystem.mebibytes(needed), host.free() >> 20));
    }

    /** Whether the host has the system, but needs a manual reboot to activate it fully. */
    public boolean waitsForBoot(Systems host) {
        return host.profile().equals(system.path())
                && !host.willActivate()
                && !host.willReboot()
                && !(host.running().equals(system.path()) && host.booted().equals(system.boot()));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Systems host = facts.get(host());
        obstacle(host).ifPresent(reason -> {
            throw new PlanException(reason);
        });
        boolean runs = host.running().equals(system.path());
        List<StepChange> changes = new ArrayList<>();
        if (!host.profile().equals(system.path())) {
            changes.add(change("generation", host.profile(), system.path()));
        } else if (!runs && !host.willActivate() && canSwitch(host)) {
            changes.add(change("running", host.running(), system.path()));
        } else if (!force) {
            return Work.nothing();
        }
        if (!runs && !system.equals(BuiltSystem.UNKNOWN)) {
            changes.addAll(system.packages(host.closure()));
        }
        return new Work(changes, List.of(selection()), Map.of(host(), host.selected(system.path())));
    }

    /**
     * A running host cannot switch to a system with a different switch inhibitor or init interface, which is the last
     * of the boot parts.
     */
    private boolean canSwitch(Systems host) {
        int skipped = goal == Goal.SWITCH ? NixosHosts.BOOT_PARTS.size() - 1 : 0;
        return goal != Goal.BOOT
                && system.inhibitors().conflicts(host.inhibitors()).isEmpty()
                && host.booted().stream()
                        .skip(skipped)
                        .toList()
                        .equals(system.boot().stream().skip(skipped).toList());
    }

    private Operation selection() {
        String script = Sh.words(List.of("nix-env", "-p", NixosHosts.PROFILE, "--set", system.path()));
        return Operation.of(
                Messages.text("NixosResource.select"),
                staged ? script + "\n" + Sh.quote(system.path()) + "/bin/switch-to-configuration boot" : script);
    }

    /**
     * The activation handler. Exit status 100 means that the boot loader has the system, and only a reboot can activate
     * it.
     */
    private Operation activation() {
        boolean mayBeInhibited = !isPrepared() || !system.inhibitors().equals(SwitchInhibitors.NONE);
        return Operation.of(
                NixosHosts.ACTIVATE,
                NixosHosts.boot()
                        + "system=$(readlink -f %s) goal=%s\n"
                                .formatted(NixosHosts.PROFILE, goal.name().toLowerCase(Locale.ROOT))
                        + (mayBeInhibited ? Bundled.script(NixosResource.class, "nixos-inhibitors.sh") : "")
                        + Bundled.script(NixosResource.class, "nixos-activate.sh"));
    }

    /** The handler that runs after a reboot. It fails for the same reason as a switch would: a unit failed. */
    private static Operation unitCheck() {
        return Operation.of(NixosHosts.CHECK, Bundled.script(NixosResource.class, "nixos-units.sh"));
    }

    /**
     * The resource that reboots the host if the system needs that; empty if reboots are disabled or if the system is
     * unknown.
     */
    @Override
    public List<Resource> followers() {
        return fields.reboot().orElse(true) && isPrepared() ? List.of(new Kernel(system, goal)) : List.of();
    }

    private static StepChange change(String what, String from, String to) {
        return StepChange.of(what, BuiltSystem.shown(from), BuiltSystem.shown(to));
    }

    /** Ensures that the host runs what only a reboot replaces. The operation only makes the reboot pending. */
    public record Kernel(BuiltSystem system, Goal goal) implements BuiltInResource {

        @Override
        public ResourceId id() {
            return new ResourceId(NixosType.NAME, "kernel");
        }

        @Override
        public Set<Fact<?, ?>> reads() {
            return Set.of(NixosHosts.of(system));
        }

        @Override
        public Footprint footprint() {
            return Footprint.NONE;
        }

        @Override
        public List<String> notifies() {
            return List.of(NixosHosts.ACTIVATE, "reboot", NixosHosts.CHECK);
        }

        /** Ignores {@code force}: only a difference is a reason to reboot. */
        @Override
        public Work work(Facts facts, boolean force) {
            Systems host = facts.get(NixosHosts.of(system));
            if (host.willReboot()
                    || !host.profile().equals(system.path())
                    || differences(host).isEmpty()) {
                return Work.nothing();
            }
            return new Work(
                    differences(host),
                    List.of(Operation.of(Messages.text("NixosResource.requestReboot"), ":")),
                    Map.of());
        }

        /** The reasons to reboot. A switch inhibitor is none with {@code goal: boot}, which asks for no switch. */
        public List<StepChange> differences(Systems host) {
            List<StepChange> changes = new ArrayList<>();
            IntStream.range(0, NixosHosts.BOOT_PARTS.size())
                    .filter(i -> !host.booted().get(i).equals(system.boot().get(i)))
                    .mapToObj(i -> change(
                            NixosHosts.BOOT_PARTS.get(i),
                            host.booted().get(i),
                            system.boot().get(i)))
                    .forEach(changes::add);
            if (goal != Goal.BOOT) {
                changes.addAll(system.inhibitors().conflicts(host.inhibitors()));
            }
            return changes;
        }
    }
}
