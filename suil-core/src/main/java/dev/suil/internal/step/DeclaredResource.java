package dev.suil.internal.step;

import dev.suil.data.Origin;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource and the options from its declaration in a module.
 *
 * @param notifies the handlers to run after it changes, as written, for example {@code reload nginx},
 *     {@code rebuild index}, {@code other/handler}; the resource's own handlers are added
 * @param optional whether a failure is only a warning, and the run continues
 * @param place the location of the declaration in the module; null if unknown
 * @param once whether only one node of the role applies it
 * @param retries how its operations are tried again if they fail
 * @param title a text for people, shown beside the resource; null for none. It has no effect on the host
 * @param fields see {@link dev.suil.diff.PossibleResources.Item#fields}
 */
public record DeclaredResource(
        Resource resource,
        List<String> notifies,
        boolean optional,
        @Nullable Origin place,
        boolean once,
        Retries retries,
        @Nullable String title,
        Map<String, Object> fields) {
    public DeclaredResource {
        notifies = Stream.concat(notifies.stream(), resource.notifies().stream())
                .distinct()
                .toList();
    }

    /** Returns a copy with another resource and the same options and fields. */
    public DeclaredResource with(Resource other) {
        return new DeclaredResource(other, notifies, optional, place, once, retries, title, fields);
    }

    /** Returns a copy with other fields. */
    public DeclaredResource withFields(Map<String, Object> others) {
        return new DeclaredResource(resource, notifies, optional, place, once, retries, title, others);
    }
}
