package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Thrown if a template uses a variable or a key that does not exist. */
public final class MissingValueException extends MistakeException {

    private static final long serialVersionUID = 1L;

    private final boolean variable;
    private final transient @Nullable Set<String> known;

    private MissingValueException(String name, boolean variable, @Nullable Set<String> known, String file, int line) {
        super(Messages.text("TemplateErrors.unknownName", name), null, file, line, name);
        this.variable = variable;
        this.known = known;
    }

    /** @param known the keys that do exist at that point of the path; null if the path has no value there */
    MissingValueException(String name, @Nullable Set<String> known, String file, int line) {
        this(name, false, known, file, line);
    }

    static MissingValueException ofVariable(Term variable, String file) {
        return new MissingValueException(variable.name(), true, null, file, variable.line());
    }

    public boolean isVariable() {
        return variable;
    }

    public @Nullable Set<String> known() {
        return known;
    }
}
