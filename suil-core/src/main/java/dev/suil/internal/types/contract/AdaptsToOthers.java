package dev.suil.internal.types.contract;

import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Set;

/** A resource whose plan depends on the node's other declarations, because they can be about the same objects. */
public interface AdaptsToOthers extends BuiltInResource {

    /** Returns a copy that gives a new path the attributes that later declarations will set. */
    default Resource creatingWith(Attributes later) {
        return this;
    }

    static Resource creatingWith(Resource resource, Attributes later) {
        return resource instanceof AdaptsToOthers own ? own.creatingWith(later) : resource;
    }

    /** The owners, groups and modes that it sets. */
    default List<PathAttributes> pathAttributes() {
        return List.of();
    }

    /** Returns a copy that skips what the declarations {@code below} it set. Their paths start with its own. */
    default Resource skipping(List<PathAttributes> below) {
        return this;
    }

    static Resource skipping(Resource resource, List<PathAttributes> below) {
        return resource instanceof AdaptsToOthers own ? own.skipping(below) : resource;
    }

    /**
     * Returns a copy that leaves the paths of other resources alone in its folders of {@link Claim#entriesOf}.
     *
     * @param paths from all of the node's modules; each starts with the folder's name in the claim
     */
    default Resource sparing(Set<String> paths) {
        return this;
    }

    static Resource sparing(Resource resource, Set<String> paths) {
        return resource instanceof AdaptsToOthers own ? own.sparing(paths) : resource;
    }

    /**
     * Returns it adapted to the node's other resources. That may change its plan, but not {@link #reads}.
     *
     * @param asked the facts that the resources of all modules read, also of those that the run does not apply
     */
    default Resource among(Set<Fact<?, ?>> asked) {
        return this;
    }

    static Resource among(Resource resource, Set<Fact<?, ?>> asked) {
        return resource instanceof AdaptsToOthers own ? own.among(asked) : resource;
    }
}
