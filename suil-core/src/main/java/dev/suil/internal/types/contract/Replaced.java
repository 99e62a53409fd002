package dev.suil.internal.types.contract;

import dev.suil.internal.step.StepChange;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A folder that has other content after a step, as after a new link, a mount or a checkout.
 *
 * @param itself whether its own owner and mode are others too
 * @param wholly whether nothing of the old content stays in it
 */
public record Replaced(String path, boolean itself, boolean wholly) {

    /** The types that can give the folder which they are named after other content, under the same resolved path. */
    public static final Set<String> TYPES = Set.of("archive", "git", "mount");

    public static Optional<Replaced> by(Resource resource, List<StepChange> changes) {
        return BuiltInResource.innermost(resource) instanceof Source own ? own.replaced(changes) : Optional.empty();
    }

    /** A resource that can replace a folder. */
    public interface Source extends BuiltInResource {

        /** The folder that has other content after a step with these changes. A forced step has none. */
        Optional<Replaced> replaced(List<StepChange> changes);

        /** The target of each link that it makes. */
        default Map<String, String> links() {
            return Map.of();
        }
    }
}
