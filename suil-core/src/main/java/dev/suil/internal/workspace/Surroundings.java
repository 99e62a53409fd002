package dev.suil.internal.workspace;

import dev.suil.LayerSource;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.SecretVariables;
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
        List<SuppliedSecret> secrets,
        SecretVariables variables,
        PretendedSystems systems) {

    /** The defaults, with this cache. */
    public static Surroundings of(Path workspace, Path cache) {
        return new Surroundings(
                cache,
                workspace,
                List.of(),
                Surroundings.class.getClassLoader(),
                List.of(),
                Workers.COMMON,
                List.of(),
                SecretVariables.NONE,
                PretendedSystems.NONE);
    }

    /** The keys, together with the secrets that are not in the data. */
    public Identities identities(List<String> ageKeys) {
        return Identities.of(ageKeys).with(secrets, variables);
    }
}
