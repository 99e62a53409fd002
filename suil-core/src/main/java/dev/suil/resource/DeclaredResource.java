package dev.suil.resource;

import dev.suil.data.Origin;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource and the options from its declaration in a module.
 *
 * @param notifies the handlers to run after it changes, as written, for example {@code reload nginx},
 *     {@code rebuild index}, {@code other/handler}; the resource's own handlers are added
 * @param optional whether a failure is only a warning, and the run continues
 * @param place the location of the declaration in the module; null if unknown
 */
public record DeclaredResource(
        Resource resource,
        List<String> notifies,
        boolean optional,
        @Nullable Origin place) {
    public DeclaredResource {
        notifies = Stream.concat(notifies.stream(), resource.notifies().stream())
                .distinct()
                .toList();
    }

    /** Creates a required resource. If it fails, the run stops on that node. */
    public DeclaredResource(Resource resource, List<String> notifies, @Nullable Origin place) {
        this(resource, notifies, false, place);
    }
}
