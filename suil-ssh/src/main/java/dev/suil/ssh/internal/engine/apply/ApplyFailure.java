package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.internal.engine.NodeFailure;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Why an apply has stopped, and what speaks against its changes.
 *
 * @param resources the resources that failed or still differ
 * @param handler the handler that failed; null for none
 * @param checked the modules whose assertions do not hold
 * @param failedBefore whether only checks have failed, and they did so before the apply too
 * @param unfinished the part of the plan whose handlers may still have to run; null for none
 * @param unreached its deferred handlers, if the apply has not come to their turn
 * @param hasLog whether the cause already shows the service's log
 */
public record ApplyFailure(
        NodeFailure cause,
        List<ResourceId> resources,
        @Nullable PlannedHandler handler,
        Set<String> checked,
        boolean failedBefore,
        @Nullable ModuleWork unfinished,
        Set<HandlerRef> unreached,
        boolean hasLog) {

    /** A failure for which no change is to blame. */
    public static ApplyFailure of(Throwable cause) {
        return ofResources(NodeFailure.of(cause), List.of(), false, null);
    }

    static ApplyFailure ofResources(
            NodeFailure cause, List<ResourceId> resources, boolean failedBefore, @Nullable ModuleWork unfinished) {
        return new ApplyFailure(cause, resources, null, Set.of(), failedBefore, unfinished, Set.of(), false);
    }

    public static ApplyFailure ofHandler(NodeFailure cause, PlannedHandler handler, @Nullable ModuleWork module) {
        return new ApplyFailure(cause, List.of(), handler, Set.of(), false, module, Set.of(), false);
    }

    /** A failure of the checks of {@code module}. */
    public static ApplyFailure ofCheck(NodeFailure cause, String module) {
        return new ApplyFailure(cause, List.of(), null, Set.of(module), false, null, Set.of(), false);
    }

    ApplyFailure logged() {
        return new ApplyFailure(cause, resources, handler, checked, failedBefore, unfinished, unreached, true);
    }

    ApplyFailure in(ModuleWork part, Set<HandlerRef> deferred) {
        return new ApplyFailure(cause, resources, handler, checked, failedBefore, part, deferred, hasLog);
    }
}
