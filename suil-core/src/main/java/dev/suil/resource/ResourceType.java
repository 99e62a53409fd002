package dev.suil.resource;

import dev.suil.problem.Problem;
import java.util.List;

/**
 * A resource type: a record whose components are the fields of an item in a {@code module.yaml}. A type needs nothing
 * but this record:
 *
 * <pre>{@code
 * @Description("A mark on a wall.")
 * public record MarkType(
 *         String path,
 *         @Description("Its colour. Default: red.") Optional<String> colour,
 *         @Description("Whether it should not be there. Default: false.") boolean absent)
 *         implements ResourceType, Resource { ... }
 * }</pre>
 *
 * <p>The type is named after the record, without the {@code Type} or {@code Resource} suffix: {@code mark} here,
 * {@code wait_for} for {@code WaitForType}. The first component is the value of that key. If the value is a list of
 * names, each name declares one record. If the component is a {@code List}, a single record holds all the names
 * instead. The other components are the fields: {@code file_mode} for {@code fileMode}. A component that is itself a
 * record adds its components as fields.
 *
 * <p>A field can be left out if its component is an {@link java.util.Optional} or a {@code boolean}, which is then
 * false. A component can be a {@code String}, {@code Long}, {@code Boolean}, an enum, a {@code List<String>}, a
 * {@code Map<String, String>}, a {@link Mode}, a {@link Command}, or {@link Bytes} for a string that may be empty.
 *
 * <p>A jar lists its types, one record per line, in {@code META-INF/services/dev.suil.resource.ResourceType}.
 */
public interface ResourceType {

    /**
     * The resources that an item declares: by default the record itself.
     *
     * @throws BadResource if a value is not valid, or the type does not support the node
     */
    default List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of((Resource) this);
    }

    /** Thrown if a declaration is invalid, or does not fit what the host has. suil adds the location. */
    final class BadResource extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final List<Problem> problems;

        public BadResource(String message) {
            this(message, List.of());
        }

        public BadResource(String message, List<Problem> problems) {
            super(message);
            this.problems = List.copyOf(problems);
        }

        public List<Problem> problems() {
            return problems;
        }
    }
}
