package dev.suil.internal.plan;

import dev.suil.internal.facts.NixosHosts;
import dev.suil.internal.types.NixosResource;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Everything that a module declares for one node.
 *
 * @param resources in order
 * @param handlers the module's own handlers by name, in definition order; {@code reload X}, {@code restart X} and
 *     {@code reboot} are built in
 */
public record Declarations(List<DeclaredResource> resources, Map<String, Operation> handlers) {
    public Declarations {
        resources = List.copyOf(resources);
        Map<String, Operation> all = new LinkedHashMap<>();
        for (DeclaredResource declared : resources) {
            if (declared.resource() instanceof NixosResource system) {
                all.put(NixosHosts.ACTIVATE, system.activation());
                all.put(NixosHosts.CHECK, NixosResource.unitCheck());
            }
        }
        handlers.forEach(all::putIfAbsent);
        handlers = Collections.unmodifiableMap(all);
    }

    /** Returns a copy with {@code change} applied to the NixOS system resource, if there is one. */
    public Declarations withSystem(UnaryOperator<NixosResource> change) {
        List<DeclaredResource> all = new ArrayList<>();
        for (DeclaredResource declared : resources) {
            if (declared.resource() instanceof NixosResource before) {
                NixosResource system = change.apply(before);
                all.add(new DeclaredResource(system, declared.notifies(), declared.optional(), declared.place()));
                system.kernel().ifPresent(kernel -> all.add(new DeclaredResource(kernel, List.of(), declared.place())));
            } else {
                all.add(declared);
            }
        }
        return new Declarations(all, handlers);
    }
}
