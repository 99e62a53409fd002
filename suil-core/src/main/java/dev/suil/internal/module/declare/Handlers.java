package dev.suil.internal.module.declare;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.BuiltInHandlers;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.service.OpenRcServiceResource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.problem.Problem;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the handlers that resources notify. */
public final class Handlers {

    private final Map<String, Desired> modules = new LinkedHashMap<>();
    /** Whether each service must run, by its name in handlers. */
    private final Map<String, Boolean> running = new HashMap<>();

    public Handlers(List<Desired> desired) {
        for (Desired module : desired) {
            modules.put(module.module(), module);
            for (Desired.Item item : module.resources()) {
                Resource resource = BuiltInResource.innermost(item.applied());
                Boolean runs = resource instanceof SystemdServiceResource unit
                        ? unit.running()
                        : resource instanceof OpenRcServiceResource script ? script.running() : null;
                if (runs != null) {
                    running.merge(resource.id().name().replaceFirst("\\.service$", ""), runs, Boolean::logicalAnd);
                }
            }
        }
    }

    /**
     * The handler that {@code notify} refers to in {@code module}: its own, a built-in one, or {@code MODULE/HANDLER}.
     */
    public Optional<HandlerRef> find(String module, String notify) {
        HandlerRef own = new HandlerRef(module, notify);
        if (operation(own).isPresent()) {
            return Optional.of(shared(own));
        }
        return HandlerRef.parse(notify)
                .filter(other -> operation(other).isPresent())
                .map(this::shared);
    }

    /** Deferred handlers with the same name and command are one: that of the first module. */
    private HandlerRef shared(HandlerRef handler) {
        @Nullable Desired owner = modules.get(handler.module());
        Desired.@Nullable Handler own = owner == null || !owner.defersHandlers()
                ? null
                : owner.handlers().get(handler.name());
        if (own == null) {
            return handler;
        }
        return modules.values().stream()
                .filter(module -> module.defersHandlers()
                        && module.touched()
                        && own.isSame(module.handlers().get(handler.name())))
                .findFirst()
                .map(module -> new HandlerRef(module.module(), handler.name()))
                .orElse(handler);
    }

    /** The operation of {@code handler}; empty if no module of the node has this handler. */
    public Optional<Operation> operation(HandlerRef handler) {
        return operation(handler, BuiltInHandlers::find);
    }

    /**
     * True if the node still needs {@code handler}: its module defines it, or a resource notifies it. For example, a
     * pending restart of a service is forgotten if no resource notifies it any more.
     */
    public boolean isDeclared(HandlerRef handler) {
        @Nullable Desired module = modules.get(handler.module());
        return module != null && module.handlers().containsKey(handler.name())
                || modules.values().stream()
                        .anyMatch(notifying -> notifying.resources().stream()
                                .flatMap(item -> item.declared().notifies().stream())
                                .anyMatch(notify -> find(notifying.module(), notify)
                                        .filter(handler::equals)
                                        .isPresent()));
    }

    /** The operation of {@code handler} if an earlier apply left it pending and no changed resource notifies it now. */
    public Optional<Operation> pending(HandlerRef handler) {
        return operation(handler, BuiltInHandlers::findPending)
                .or(() -> Optional.of(handler).filter(UnitFiles.RELOAD::equals).map(reload -> UnitFiles.reload()));
    }

    private Optional<Operation> operation(HandlerRef handler, Function<String, Optional<Operation>> builtIn) {
        @Nullable Desired module = modules.get(handler.module());
        if (module == null) {
            return Optional.empty();
        }
        Desired.@Nullable Handler own = module.handlers().get(handler.name());
        if (own != null) {
            return Optional.of(own.applied());
        }
        return isStopped(HandlerRef.service(handler.name()))
                ? BuiltInHandlers.findIfRunning(handler.name())
                : builtIn.apply(handler.name());
    }

    /** Whether it is the built-in handler of a service that the data wants stopped, so that it does nothing. */
    public boolean isIdle(HandlerRef handler) {
        @Nullable Desired module = modules.get(handler.module());
        return module != null
                && !module.handlers().containsKey(handler.name())
                && isStopped(HandlerRef.service(handler.name()));
    }

    /** Whether these modules say if the service of a built-in handler must run. */
    public boolean knowsState(String handler) {
        return running.containsKey(HandlerRef.service(handler));
    }

    /** Whether the data wants a service stopped, as on a standby. Its handlers must not start it. */
    private boolean isStopped(@Nullable String service) {
        return Boolean.FALSE.equals(running.get(service));
    }

    Problem unknown(String module, String notify, @Nullable Origin place) {
        HandlerRef meant = HandlerRef.parse(notify).orElse(new HandlerRef(module, notify));
        @Nullable Desired asked = modules.get(meant.module());
        if (asked == null) {
            return ItemProblem.at(place, Messages.text("Handlers.unknownModule", meant.module()))
                    .withHint(Suggest.hint(meant.module(), modules.keySet()));
        }
        List<String> known = new ArrayList<>(asked.handlers().keySet());
        known.addAll(List.of("reload SERVICE", "restart SERVICE", BuiltInHandlers.REBOOT, "MODULE/HANDLER"));
        return ItemProblem.at(place, Messages.text("Handlers.unknownHandler", meant.module(), meant.name()))
                .withHint(
                        UnitFiles.namesReload(notify)
                                ? Messages.text("UnitFiles.reloadHint")
                                : Suggest.hint(meant.name(), known));
    }
}
