package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.Footprint;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.shell.ApplyChannel;
import java.util.Optional;

/**
 * Makes systemd read the unit files that an apply has changed. The host lists them before the first step that may change
 * one, and reloads only if the list then differs. So it does not matter which type has written a file.
 */
final class SystemdReload {

    /** Whether the host may have a list that it has not compared yet. */
    private boolean listed;

    /** @param pending whether an earlier apply has left the reload pending */
    SystemdReload(boolean pending) {
        this.listed = pending;
    }

    static boolean mayChangeFiles(PlannedResource resource) {
        return UnitFiles.mayChange(footprint(resource));
    }

    /** Whether systemd must have read the files before this resource is read or changed. */
    static boolean controlsUnit(PlannedResource resource) {
        return HandlerUnits.units(footprint(resource)).findAny().isPresent();
    }

    private static Footprint footprint(PlannedResource resource) {
        return resource.declared().resource().footprint();
    }

    void beforeChange(ApplyChannel channel) throws TransportException {
        listed = true;
        channel.listUnitFiles();
    }

    /** Returns the failure of the reload, which then stays pending for the next apply. */
    Optional<NodeFailure> ifChanged(ApplyChannel channel) throws TransportException {
        if (!listed) {
            return Optional.empty();
        }
        listed = false;
        return channel.reloadUnits()
                .map(reason -> new NodeFailure(
                        FailureCode.STEP_FAILED,
                        Messages.text("SystemdReload.failed", reason),
                        Messages.text("SystemdReload.failedHint")));
    }
}
