package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.internal.secret.SuppliedSecret;
import dev.suil.internal.support.threads.Workers;
import dev.suil.resource.ResourceType;
import java.nio.file.Path;
import java.util.List;

/**
 * What an open workspace takes from its program or from the process. {@code WorkspaceOptions} documents each part.
 *
 * @param state the folder for facts and records
 */
public record Surroundings(
        Path cache,
        Path state,
        List<LayerSource> sources,
        ClassLoader loader,
        List<Class<? extends ResourceType>> types,
        Workers workers,
        List<SuppliedSecret> secrets) {

    /** The defaults, with this cache. */
    public static Surroundings of(Path workspace, Path cache) {
        return new Surroundings(
                cache, workspace, List.of(), Surroundings.class.getClassLoader(), List.of(), Workers.COMMON, List.of());
    }
}
