package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.service.OpenRcServiceResource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnitName;
import dev.suil.resource.Backup;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the handlers of a node have to do with its services. */
public record HandlerUnits(List<Desired> desired) {
    private static final Pattern SIGNAL = Pattern.compile("\\b(p?kill|killall|(SIG)?HUP|(?<!daemon-)reload)\\b");

    /** Whether it makes a service use its files, so that its failure rejects them and it is safe to run it again. */
    public boolean rollsBack(HandlerRef handler) {
        return Desired.handler(desired, handler)
                        .map(Desired.Handler::rollsBack)
                        .orElseGet(() -> BuiltInHandlers.rollsBack(handler.name()))
                && Desired.owner(desired, handler).isEmpty();
    }

    /** Whether it was declared with null in place of a fact that it needs. */
    public boolean printsNull(HandlerRef handler) {
        return desired.stream()
                .filter(module -> module.module().equals(handler.module()))
                .flatMap(module -> module.late(LateItem.id(handler.name())).stream())
                .flatMap(item -> item.facts().stream())
                .anyMatch(fact -> fact.required() || !fact.expectsNull());
    }

    /** Whether it is neither a reboot nor a check that waits for one. */
    public boolean isOrdinary(PlannedHandler handler) {
        return !handler.handler().name().equals(BuiltInHandlers.REBOOT) && !Desired.isCheck(desired, handler.handler());
    }

    /** The service of one of suil's own handlers; none for the handler of a module. */
    public Stream<String> service(HandlerRef handler) {
        return Desired.handler(desired, handler).isPresent()
                ? Stream.empty()
                : Stream.ofNullable(HandlerRef.service(handler.name()));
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

    /** Whether it reloads or restarts a service, even if suil must not roll back for it. */
    public boolean serves(HandlerRef handler) {
        return (rollsBack(handler) || BuiltInHandlers.rollsBack(handler.name()))
                && Desired.owner(desired, handler).isEmpty();
    }

    /** Whether it is a handler of the user's that seems to send a signal. Its command need not name the service. */
    boolean signals(HandlerRef handler) {
        return !isReady(handler)
                && Desired.owner(desired, handler).isEmpty()
                && Desired.handler(desired, handler)
                        .flatMap(own -> Optional.ofNullable(own.fields())
                                .map(Object::toString)
                                .or(() -> Optional.of(own.shown().script())))
                        .filter(SIGNAL.asPredicate())
                        .isPresent();
    }

    /**
     * Whether errors in the log may mean that the service has ignored its files. A ready module checks its own service
     * after a restart, but a reload can leave the old settings running.
     */
    boolean mayBeIgnored(HandlerRef handler) {
        return (rollsBack(handler) || HandlerRef.service(handler.name()) != null)
                && !(isReady(handler) && handler.name().startsWith("restart "));
    }

    private boolean isReady(HandlerRef handler) {
        return desired.stream()
                .anyMatch(module -> module.ready() && module.module().equals(handler.module()));
    }

    /** The services that must work after a handler: the one in its name, and those of its units that the data wants running. */
    public Stream<String> startedBy(HandlerRef handler) {
        return !serves(handler)
                ? Stream.empty()
                : Stream.concat(
                                Stream.ofNullable(HandlerRef.service(handler.name()))
                                        .filter(SystemdUnitName::isValid),
                                units(handler).filter(running()::containsKey))
                        .distinct();
    }

    /** The services that the data wants running, each with its module. */
    Map<String, String> running() {
        Map<String, String> running = new LinkedHashMap<>();
        for (Desired module : desired) {
            if (module.touched()) {
                module.resources()
                        .forEach(item -> running(item.applied())
                                .ifPresent(service -> running.putIfAbsent(service, module.module())));
            }
        }
        return running;
    }

    /** The service that a change starts, because it was down. */
    static Optional<String> started(JournalEntry entry) {
        return running(entry.resource().declared().resource())
                .filter(service -> entry.resource().changes(StepChange.Aspect.ACTIVITY));
    }

    private static Optional<String> running(Resource declared) {
        Resource resource = BuiltInResource.innermost(declared);
        boolean runs = resource instanceof SystemdServiceResource unit && Boolean.TRUE.equals(unit.running())
                || resource instanceof OpenRcServiceResource script && Boolean.TRUE.equals(script.running());
        return runs ? units(resource.footprint()).findFirst() : Optional.empty();
    }

    public static Stream<String> units(Footprint footprint) {
        return footprint.claims().stream()
                .filter(claim -> claim.backup() == Backup.UNIT)
                .map(claim -> claim.name().replaceFirst("\\.service$", ""));
    }
}
