package dev.suil.internal.template.eval;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The variables at one place of a rendering. A loop, a macro and an included file each add a scope. */
final class TemplateScope {

    /** What {@link #get} returns for a name that no tag has set. */
    static final Object ABSENT = new Object();

    private final @Nullable TemplateScope outer;
    private final Frame frame;
    private @Nullable Map<String, @Nullable Object> own;

    /**
     * What all scopes of one file share.
     *
     * @param seesData false in a file that is imported without the context
     * @param depth the number of includes around it
     * @param lineage the template that was asked for, and those that it extends
     * @param block the name of the block that is being rendered; empty for none
     */
    record Frame(ParsedTemplate template, boolean seesData, int depth, List<ParsedTemplate> lineage, String block) {

        static Frame of(ParsedTemplate template, boolean seesData, int depth) {
            return new Frame(template, seesData, depth, List.of(template), "");
        }
    }

    TemplateScope(@Nullable TemplateScope outer, Frame frame) {
        this.outer = outer;
        this.frame = frame;
    }

    TemplateScope inner() {
        return new TemplateScope(this, frame);
    }

    Frame frame() {
        return frame;
    }

    /** The name of the template in errors. */
    String file() {
        return frame.template().name();
    }

    @Nullable
    Object get(String name) {
        for (TemplateScope scope = this; scope != null; scope = scope.outer) {
            Object value = scope.own == null ? ABSENT : scope.own.getOrDefault(name, ABSENT);
            if (isSet(value)) {
                return value;
            }
        }
        return ABSENT;
    }

    @SuppressWarnings("ReferenceEquality") // comparing a list or a mapping by value is slow
    static boolean isSet(@Nullable Object value) {
        return value != ABSENT;
    }

    void put(String name, @Nullable Object value) {
        own().put(name, value);
    }

    /** The variables of this scope alone. */
    Map<String, @Nullable Object> own() {
        if (own == null) {
            own = new HashMap<>(8);
        }
        return own;
    }
}
