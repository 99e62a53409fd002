package dev.suil.internal.types.contract;

import dev.suil.resource.Resource;
import java.util.Set;

/** A resource that needs other objects of the host, which pruning must keep. */
public interface KeepsInUse extends BuiltInResource {

    /**
     * What it needs in order to go on working, so that pruning keeps it: {@code unit NAME}, {@code program NAME}, or
     * {@code user NAME} for the account in whose name it runs.
     */
    Set<String> uses();

    static Set<String> usesOf(Resource resource) {
        return resource instanceof KeepsInUse own ? own.uses() : Set.of();
    }
}
