package dev.suil.ssh.internal.node.apply;

import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.PlannedHandler;
import dev.suil.resource.Backup;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.stream.Stream;

/** What the handlers of a node have to do with its services. */
public record HandlerUnits(List<Desired> desired) {

    /** Whether it makes a service use its files, so that its failure rejects them and it is safe to run it again. */
    public boolean goesBack(HandlerRef handler) {
        return Desired.handler(desired, handler)
                        .map(Desired.Handler::goesBack)
                        .orElseGet(() -> BuiltInHandlers.goesBack(handler.name()))
                && Desired.owner(desired, handler).isEmpty();
    }

    /** Whether it is neither a reboot nor a check that waits for one. */
    public boolean isOrdinary(PlannedHandler handler) {
        return !handler.handler().name().equals(BuiltInHandlers.REBOOT) && !Desired.isCheck(desired, handler.handler());
    }

    /** The service of one of suil's own handlers; none for the handler of a module. */
    public Stream<String> service(HandlerRef handler) {
        return Desired.handler(desired, handler).isPresent()
                ? Stream.empty()
                : Stream.ofNullable(BuiltInHandlers.service(handler.name()));
    }

    /** The units that a handler acts on. For the handler of a module, these are all units of the module. */
    public Stream<String> units(HandlerRef handler) {
        List<String> own = service(handler).toList();
        return !own.isEmpty()
                ? own.stream()
                : desired.stream()
                        .filter(module -> module.module().equals(handler.module()))
                        .flatMap(module -> module.resources().stream())
                        .flatMap(item -> units(item.declared().resource().footprint()));
    }

    public static Stream<String> units(Footprint footprint) {
        return footprint.claims().stream()
                .filter(claim -> claim.backup() == Backup.Copy.UNIT)
                .map(claim -> claim.name().replaceFirst("\\.service$", ""));
    }
}
