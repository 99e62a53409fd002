package dev.suil.internal.types.contract;

import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Resource;
import java.util.List;

/**
 * The owner, group and mode that a declaration sets for a path. A directory above it with {@code recurse} skips them.
 *
 * @param path absolute, or in a home, as in {@code ~ann/.ssh}
 * @param deep whether they are also for everything below the path
 */
public record PathAttributes(String path, Attributes attributes, boolean deep) {

    public static List<PathAttributes> of(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof AdaptsToOthers own ? own.pathAttributes() : List.of();
    }
}
