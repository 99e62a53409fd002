package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.Origin;
import dev.suil.internal.module.config.ItemFields;
import dev.suil.internal.plan.PlanJson;
import dev.suil.internal.step.Retries;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import dev.suil.resource.Retries;
import dev.suil.resource.UnknownField;
import java.util.Collections;
import java.util.LinkedHashMap;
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
 * @param fields the fields that are set, under their names in a {@code module.yaml}. A value is a string, a number, a
 *     boolean, a list, a map, {@link Bytes} or an {@link UnknownField}. A mode is a string such as {@code 0644}.
 *     {@code content} also holds the result of {@code template} or {@code source}. A switch that is off by default may
 *     be left out if it is off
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
        fields = fields instanceof ItemFields ? fields : Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Creates a resource that every node applies, with one try. */
    public DeclaredResource(Resource resource, List<String> notifies, boolean optional, @Nullable Origin place) {
        this(resource, notifies, optional, place, false, Retries.NONE, null, new ItemFields(resource, null, Map.of()));
    }

    /** Creates a required resource. If it fails, the run stops on that node. */
    public DeclaredResource(Resource resource, List<String> notifies, @Nullable Origin place) {
        this(resource, notifies, false, place);
    }

    /** Returns a copy with another resource and the same options and fields. */
    public DeclaredResource with(Resource other) {
        return new DeclaredResource(other, notifies, optional, place, once, retries, title, fields);
    }

    /**
     * Returns a copy with other fields.
     */
    public DeclaredResource withFields(Map<String, Object> others) {
        return new DeclaredResource(resource, notifies, optional, place, once, retries, title, others);
    }

    @JsonValue
    Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = PlanJson.of(this);
        json.put("fields", PlanJson.field("", fields));
        return json;
    }
}
