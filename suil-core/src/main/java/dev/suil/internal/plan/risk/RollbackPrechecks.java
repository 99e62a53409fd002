package dev.suil.internal.plan.risk;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.folder.SyncRemoval;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.SystemdUnitName;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what would spoil a rollback: a folder that is too large to save, and a check or a handler that cannot work, so
 * that its failure would be blamed on correct files.
 */
public final class RollbackPrechecks {
    private static final Pattern UNIT_SOURCE = Pattern.compile("/systemd/|/init\\.d/|/etc/fstab");

    private final NodeWork due;
    private final List<Desired> desired;
    private final boolean systemd;

    private final List<Problem> problems = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** What the changes so far claim. */
    private final List<Claim> earlier = new ArrayList<>();

    /** Whether one of them, such as a package or a command, can install anything. */
    private boolean installs;
    /** Whether a module's own handler has run so far. */
    private boolean runsScripts;

    public RollbackPrechecks(NodeWork due, List<Desired> desired, Probe probe) {
        this.due = due;

        this.desired = desired;
        this.systemd = "systemd".equals(probe.host().get("init"));
    }

    public Set<Fact<?, ?>> reads(Facts known) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        for (ModuleWork module : due.modules()) {
            module.resources()
                    .forEach(resource -> folders(resource)
                            .filter(folder ->
                                    !FilesSource.known(folder, known, is -> is).containsValue(FileState.ABSENT))
                            .forEach(folder -> reads.add(Undo.canCopy(folder))));
            module.handlers().forEach(handler -> unit(handler).ifPresent(unit -> reads.add(SystemdUnits.of(unit))));
        }
        return reads;
    }

    /** Returns {@code plan} with the findings. Call this once. */
    public NodeWork into(NodeWork plan, List<PlannedLeftover> leftovers, Facts facts) {
        problems.addAll(plan.problems());
        installs = !plan.problems().isEmpty();

        for (int part = 0; part < due.modules().size(); part++) {
            ModuleWork module = due.modules().get(part);
            module.resources().forEach(resource -> check(resource, facts));
            for (PlannedHandler handler : module.handlers()) {
                check(handler, part, facts);
            }
        }
        return plan.withEach(resource -> withRisks(resource, facts))
                .withFindings(problems, leftovers, List.copyOf(notes));
    }

    private static PlannedResource withRisks(PlannedResource resource, Facts facts) {
        return resource.withRisks(folders(resource)
                .filter(folder -> facts.has(Undo.canCopy(folder)) && !facts.get(Undo.canCopy(folder)))
                .map(folder -> Message.of("RollbackPrechecks.tooLarge", folder))
                .toList());
    }

    /** The folders that a rollback would restore. */
    private static Stream<String> folders(PlannedResource resource) {
        return resource.notifies().isEmpty() && !(resource.declared().resource() instanceof Removing)
                ? Stream.empty()
                : Undo.files(resource.declared().resource().footprint()).stream()
                        .filter(claim -> claim.backup() == Backup.TREE && !SyncRemoval.is(claim.removal()))
                        .map(Claim::name)
                        .distinct();
    }

    private void check(PlannedResource planned, Facts facts) {
        Resource resource = planned.declared().resource();
        if (BuiltInResource.innermost(resource) instanceof WaitForResource check) {
            boolean brought = earlier.stream()
                    .anyMatch(claim -> check.programs().contains(claim.name().replaceFirst(".*/", "")));
            check.needs().stream()
                    .filter(need -> !brought && !need.isMet(facts, Set.of()))
                    .forEach(
                            need -> report(planned.id().toString(), need.message(facts), planned, planned.undecided()));
        } else {
            List<Claim> claims = resource.footprint().claims();
            earlier.addAll(claims);
            installs |= claims.isEmpty()
                    || claims.stream()
                            .anyMatch(claim -> !claim.kind().equals(Claim.PATH)
                                    && claim.backup() != Backup.NOTHING
                                    && claim.backup() != Backup.UNIT);
        }
    }

    private void check(PlannedHandler handler, int part, Facts facts) {
        unit(handler)
                .filter(unit -> facts.get(SystemdUnits.of(unit)).load().equals("not-found"))
                .ifPresent(unit -> due.resources().stream()
                        .filter(resource -> handler.notifiedBy().contains(resource.id()))
                        .findFirst()
                        .ifPresent(cause -> check(handler.handler(), cause, new MissingUnit(unit, due, part, facts))));
        runsScripts |= Desired.handler(desired, handler.handler()).isPresent();
        installs |= runsScripts;
    }

    private void check(HandlerRef handler, PlannedResource cause, MissingUnit unit) {
        if (unit.comesInTime()) {
            return;
        }
        String step = "handler " + handler.name();
        Optional<String> later = unit.laterModule();
        if (later.isPresent()) {
            String fix = later.get().equals(handler.module())
                    ? Messages.text("RollbackPrechecks.laterItem", unit.name())
                    : Messages.text("RollbackPrechecks.laterModule", unit.name(), later.get(), handler.name());
            if (unit.isSurelyLate()
                    && !runsScripts
                    && !cause.undecided()
                    && !cause.declared().optional()) {
                problems.add(Problem.of(
                        ProblemCode.MODULE_RESOURCE, cause.place(), Messages.text("Planner.wouldFail", step, fix)));
            } else {
                notes.add(Messages.text("RollbackPrechecks.mayBeLate", step, fix));
            }
        } else if (!unit.followsPackages()
                && desired.stream().noneMatch(module -> module.reads().contains(SystemdUnits.of(unit.name())))) {
            // A resource that declares the unit has its own check.
            report(
                    step,
                    Messages.text("RollbackPrechecks.noUnit", unit.name())
                            + (UnitFiles.namesReload(handler.name())
                                    ? "; " + Messages.text("UnitFiles.reloadHint")
                                    : ": " + Messages.text("RollbackPrechecks.noUnitHint")),
                    cause,
                    cause.undecided() || earlier.stream().anyMatch(RollbackPrechecks::mayBringUnit));
        }
    }

    /** Enabling a unit creates its aliases. */
    static boolean mayBringUnit(Claim claim) {
        return claim.backup() == Backup.UNIT
                || UNIT_SOURCE.matcher(claim.name()).find();
    }

    private void report(String step, String missing, PlannedResource at, boolean unsure) {
        if (installs || unsure || at.declared().optional()) {
            notes.add(Messages.text("RollbackPrechecks.mayFail", step, missing));
        } else {
            problems.add(Problem.of(
                    ProblemCode.MODULE_RESOURCE, at.place(), Messages.text("Planner.wouldFail", step, missing)));
        }
    }

    /** The unit of a built-in handler. */
    private Optional<String> unit(PlannedHandler handler) {
        if (!systemd
                || handler.notifiedBy().isEmpty()
                || Desired.handler(desired, handler.handler()).isPresent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(HandlerRef.service(handler.handler().name()))
                .filter(name -> name.matches("[\\w.:-]{1,120}(@\\w[\\w.:-]{0,120})?"))
                .map(SystemdUnitName::full);
    }
}
