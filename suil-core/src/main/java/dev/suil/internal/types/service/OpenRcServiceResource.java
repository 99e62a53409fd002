package dev.suil.internal.types.service;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.Parts;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An OpenRC service. Null values are left unchanged. The service may be missing if an earlier operation can install it.
 *
 * @param service its name, such as {@code nginx}
 * @param running true to start it, false to stop it
 * @param enabled true to start it at boot: it is added to the runlevel {@code default} if it is in none yet
 */
public record OpenRcServiceResource(
        String service, @Nullable Boolean running, @Nullable Boolean enabled) implements ExplainsSteps, Partial {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+@:-]*");

    public OpenRcServiceResource {
        if (!NAME.matcher(service).matches()) {
            throw new BadResource(Messages.text("OpenRcServiceResource.invalidName", service));
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("service", service);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(OpenRcServices.of(service));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.unit(service).removed(UnitRemoval.stated(service, running, enabled, null)));
    }

    @Override
    public List<Need> needs() {
        return Boolean.TRUE.equals(running) || Boolean.TRUE.equals(enabled)
                ? List.of(Need.of(
                                OpenRcServices.of(service),
                                is -> !is.state().isEmpty(),
                                Messages.text("OpenRcServiceResource.missingService", service))
                        .orBroughtBy(Needs.filesBelow("/etc/init.d/")))
                : List.of();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        OpenRcService is = facts.get(OpenRcServices.of(service));
        Parts parts = new Parts(facts, force);
        // This comes first because it may fail, in which case the service is not enabled either.
        if (running != null) {
            parts.step(
                    running != is.running(),
                    StepChange.flag(Aspect.ACTIVITY, "running", running),
                    start(running),
                    Map.of());
        }
        if (enabled != null) {
            parts.step(
                    enabled != is.enabled(),
                    StepChange.flag(Aspect.OTHER, "enabled", enabled),
                    enable(enabled),
                    Map.of());
        }
        Work work = parts.plan();
        return work.isNothing()
                ? work
                : new Work(work.changes(), work.operations(), Map.of(OpenRcServices.of(service), after(is)), true);
    }

    private OpenRcService after(OpenRcService is) {
        String state = is.state();
        if (running != null && running != is.running()) {
            state = running ? "started" : "stopped";
        } else if (state.isEmpty() && Boolean.TRUE.equals(enabled)) {
            state = "stopped";
        }
        List<String> runlevels = is.runlevels();
        if (enabled != null && enabled != is.enabled()) {
            runlevels = enabled ? List.of("default") : List.of();
        }
        return new OpenRcService(state, runlevels);
    }

    private Operation enable(boolean on) {
        return on
                ? Operation.of(
                        Messages.text("Operation.enable", service),
                        variable() + Bundled.script(OpenRcServiceResource.class, "openrc-enable.sh"))
                : Operation.of(
                        Messages.text("Operation.disable", service),
                        variable() + Bundled.script(OpenRcServiceResource.class, "openrc-disable.sh"));
    }

    /** OpenRC counts a crashed service as started until {@code zap} resets it, and a missing one as stopped. */
    private Operation start(boolean on) {
        return on
                ? Operation.of(
                        Messages.text("Operation.start", service),
                        variable() + Bundled.script(OpenRcServiceResource.class, "openrc-start.sh"))
                : Operation.of(
                        Messages.text("Operation.stop", service),
                        variable() + Bundled.script(OpenRcServiceResource.class, "openrc-stop.sh"));
    }

    private String variable() {
        return "service=" + Sh.quote(service) + "\n";
    }

    @Override
    public StepRole role() {
        return StepRole.SERVICE;
    }
}
