package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.syntax.VariableUse;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.Undefined;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The variables that a rendering gets from its module or its phase.
 *
 * <p>A name such as {@code host} is built in, but can also be a key of the data. It means the data where only that makes
 * sense. Anywhere else it is the built-in value, with a warning.
 */
public final class GivenVariables {

    /** The variable that holds the {@link Data}. No template can write this name. */
    private static final String DATA = "data of the module";

    /** The configuration of a module. */
    private record Data(Map<String, @Nullable Object> written) {}

    private final Map<String, @Nullable Object> values;
    private final Rendering rendering;

    /** The variables that were read, if the template may change them; otherwise null. */
    private final @Nullable Map<String, @Nullable Object> copies;

    GivenVariables(Map<String, @Nullable Object> values, boolean changeable, Rendering rendering) {
        this.values = values;
        this.copies = changeable ? new HashMap<>() : null;
        this.rendering = rendering;
    }

    /** Adds the keys of {@code configuration}, also the known but unset ones, and keeps it where no name hides it. */
    public static void addTo(Map<String, @Nullable Object> variables, Map<String, @Nullable Object> configuration) {
        KnownKeys.all(configuration).forEach((key, value) -> variables.put(String.valueOf(key), value));
        variables.put(DATA, new Data(configuration));
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** The value of {@code variable} in a scope that has not set it. */
    @Nullable
    Object value(Term variable, TemplateScope scope) {
        String name = variable.name();
        VariableUse use = variable.use();
        if (!scope.frame().seesData()) {
            return missing(variable, scope);
        } else if ((use.role() == VariableUse.Role.DATA || VariableUse.BUILT_IN_NAMES.contains(name))
                && meansData(variable, scope)) {
            Object value = KnownKeys.all(data()).get(name);
            return value == null && !data().containsKey(name) ? Undefined.EMPTY : value;
        }
        Object value = get(name);
        if (value != null) {
            return value;
        } else if (values.containsKey(name)) {
            return data() instanceof KnownKeys keys && keys.isUnset(name) ? Undefined.EMPTY : null;
        }
        if (rendering.rules.author() == RenderRules.Author.PHASE && AnsibleVariables.readsHost(name)) {
            throw new MistakeException(
                    Messages.text("GivenVariables.hostInPhase", name),
                    Messages.text("GivenVariables.hostInPhaseHint"),
                    scope.file(),
                    variable.line(),
                    name);
        }
        Object ofAnsible = AnsibleVariables.value(name, values::get);
        return ofAnsible != null ? ofAnsible : missing(variable, scope);
    }

    @Nullable
    Object get(String name) {
        Object value = values.get(name);
        return copies == null || value == null
                ? value
                : copies.computeIfAbsent(name, any -> KnownKeys.copy(value, leaf -> leaf));
    }

    private Undefined missing(Term variable, TemplateScope scope) {
        return rendering.missing(() -> MissingValueException.ofVariable(variable, scope.file()));
    }

    private boolean meansData(Term variable, TemplateScope scope) {
        String name = variable.name();
        VariableUse use = variable.use();
        Map<String, @Nullable Object> data = data();
        Object builtIn = values.get(name);
        boolean ofEach = name.equals("item") || name.equals("key");
        boolean known = !ofEach && KnownKeys.all(data).containsKey(name);
        boolean means = switch (use.role()) {
            case DATA -> true;
            case BUILT_IN, OTHER -> false;
            case SCALAR -> known;
            case OPTIONAL -> !ofEach && values.containsKey(DATA);
            case MEMBER -> known && !TermEvaluator.keys(builtIn).contains(use.member());
        };
        if (!means
                && use.role() != VariableUse.Role.BUILT_IN
                && data.containsKey(name)
                && !Objects.equals(data.get(name), builtIn)) {
            rendering.warn(
                    scope,
                    variable,
                    Messages.text("SharedName.hidden", name),
                    Messages.text("SharedName.hiddenHint", name));
        }
        return means;
    }

    private Map<String, @Nullable Object> data() {
        return values.get(DATA) instanceof Data data ? data.written() : Map.of();
    }
}
