package dev.suil.internal.plan;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.types.base.RunHandlers;
import java.util.ArrayList;
import java.util.List;

/**
 * Resources of a touched module up to the point where its handlers run.
 *
 * @param early whether they were moved before their module's turn. No handlers run after them
 */
public record ModulePart(Desired module, List<Desired.Item> resources, boolean early) {

    static List<ModulePart> of(List<Desired> desired) {
        List<ModulePart> parts = new ArrayList<>();
        for (Desired module : desired) {
            if (module.touched()) {
                List<Desired.Item> resources = new ArrayList<>();
                for (Desired.Item item : module.resources()) {
                    if (item.applied() instanceof RunHandlers) {
                        parts.add(new ModulePart(module, resources, false));
                        resources = new ArrayList<>();
                    } else {
                        resources.add(item);
                    }
                }
                parts.add(new ModulePart(module, resources, false));
            }
        }
        return parts;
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
