package dev.suil.internal.plan.order;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.contract.RunHandlers;
import java.util.ArrayList;
import java.util.List;

/**
 * Resources of a touched module up to the point where its handlers run.
 *
 * @param early whether they were moved before their module's turn. No handlers run after them
 * @param only the names of the handlers that run after them; empty for all
 */
public record ModulePart(Desired module, List<Desired.Item> resources, boolean early, List<String> only) {

    public static List<ModulePart> of(List<Desired> desired) {
        List<ModulePart> parts = new ArrayList<>();
        for (Desired module : desired) {
            if (module.touched()) {
                List<Desired.Item> resources = new ArrayList<>();
                for (Desired.Item item : module.resources()) {
                    if (item.applied() instanceof RunHandlers point) {
                        parts.add(new ModulePart(module, resources, false, point.only()));
                        resources = new ArrayList<>();
                    } else {
                        resources.add(item);
                    }
                }
                parts.add(new ModulePart(module, resources, false, List.of()));
            }
        }
        return parts;
    }

    /** The position of the part after which a handler runs that is due at {@code from}. */
    static int turn(List<ModulePart> parts, int from, String handler, boolean deferred) {
        int at = deferred ? deferred(parts, from) : from;
        List<String> only = parts.get(at).only;
        if (only.isEmpty() || only.contains(handler)) {
            return at;
        }
        return turn(parts, at + 1, handler, deferred);
    }

    /** Among the modules that defer their handlers: the next {@code run_handlers}, or else the end of the last one of the play. */
    private static int deferred(List<ModulePart> parts, int from) {
        int last = from;

        String play = "";
        for (int i = 0; i < parts.size(); i++) {
            Desired module = parts.get(i).module;
            if (parts.get(i).early || !module.defersHandlers()) {
                continue;
            }
            String own =
                    module.timing().play().isEmpty() ? play : module.timing().play();
            if (i > from && !own.equals(play)) {
                break;
            }
            play = own;
            last = Math.max(last, i);
            if (i >= from
                    && parts.stream()
                            .skip(i + 1L)
                            .anyMatch(later -> later.module.module().equals(module.module()))) {
                break;
            }
        }
        return last;
    }

    /** The position of a module's first part; -1 if the module is not touched. */
    static int first(List<ModulePart> parts, String module) {
        for (int i = 0; i < parts.size(); i++) {
            if (!parts.get(i).early() && parts.get(i).module().module().equals(module)) {
                return i;
            }
        }
        return -1;
    }
}
