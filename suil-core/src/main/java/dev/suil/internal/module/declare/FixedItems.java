package dev.suil.internal.module.declare;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Accepts the items that a module declares whatever the facts of its host are. Any other item may be gone after the
 * apply, such as the removal of an old version. The first question declares the module once more, so ask only about
 * items that are in conflict.
 */
public final class FixedItems implements Predicate<DeclaredResource> {

    private final Lazy<Set<ResourceId>> ids;

    public FixedItems(LoadedModule module, Mapping configuration, NodeContext node) {
        ids = new Lazy<>(() -> withoutHost(module, configuration, OfflineHost.unknown(node)).stream()
                .map(FixedItems::id)
                .collect(Collectors.toSet()));
    }

    @Override
    public boolean test(DeclaredResource item) {
        return ids.get().contains(id(item));
    }

    private static List<DeclaredResource> withoutHost(LoadedModule module, Mapping configuration, NodeContext node) {
        OfflineHost host = Objects.requireNonNull(OfflineHost.of(node));
        try {
            if (!module.probes(configuration, node).isEmpty()) {
                return List.of();
            }
            List<DeclaredResource> all =
                    module.declare(configuration, Secret::digest, node, false).resources();
            return host.wasStopped() ? List.of() : host.built(all);
        } catch (SuilException e) {
            return List.of(); // the module needs its host
        }
    }

    private static ResourceId id(DeclaredResource item) {
        return BuiltInResource.innermost(item.resource()).id();
    }
}
