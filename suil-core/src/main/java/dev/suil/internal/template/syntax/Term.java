package dev.suil.internal.template.syntax;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node in the tree of an expression. Immutable once its template is parsed. */
public final class Term implements SyntaxNode {

    /** Stands in a path for a key that is computed. */
    public static final String ANY_KEY = "\0any";

    public enum Kind {
        LITERAL,
        VARIABLE,
        ATTRIBUTE,
        /** {@code x[start:stop:step]} */
        SLICE,
        FILTER,
        TEST,
        METHOD,
        FUNCTION,
        OPERATOR,
        COMPARISON,
        /** {@code and}, {@code or} */
        LOGIC,
        /** The truth of its operand, or with the name {@code not} the opposite. */
        CONDITION,
        /** A condition and the two values to choose from. */
        CHOICE,
        /** An expression in round brackets. */
        BRACKETS,
        LIST,
        TUPLE,
        /** Its parts are the keys and the values in turn. */
        MAPPING,
        /** A macro as a value. */
        MACRO,
        /** The text that its body prints. */
        CAPTURE,
        /** The text of the block that its part names. Without a part, that of the parent's version of this block. */
        BLOCK
    }

    /**
     * @param defaults the values of the parameters that have one
     * @param open whether it takes further arguments, as {@code varargs} and {@code kwargs}
     */
    public record Macro(List<String> parameters, Map<String, Term> defaults, Statement.Body body, boolean open) {

        public static final String CALLER = "caller";

        /** The variables that exist only in its body. */
        public List<String> locals() {
            return Stream.concat(parameters.stream(), Stream.of(CALLER, "varargs", "kwargs"))
                    .toList();
        }
    }

    private final Kind kind;
    private final String name;
    private final List<Term> parts;
    private final int line;

    /** The value of a literal, the names of a call's named arguments, a macro, or the body of a capture. */
    private final @Nullable Object detail;

    /** Set for a variable when the terms around it are known. */
    private @Nullable VariableUse use;

    Term(Kind kind, String name, List<Term> parts, int line, @Nullable Object detail) {
        this.kind = kind;
        this.name = name;
        this.parts = List.copyOf(parts);
        this.line = line;
        this.detail = detail;
    }

    Term(Kind kind, String name, List<Term> parts, int line) {
        this(kind, name, parts, line, null);
    }

    static Term literal(@Nullable Object value, int line) {
        return new Term(Kind.LITERAL, "", List.of(), line, value);
    }

    /** The truth of {@code operand}. */
    public static Term condition(Term operand) {
        return new Term(Kind.CONDITION, "", List.of(operand), operand.line);
    }

    public Kind kind() {
        return kind;
    }

    /** The variable, filter, test, method, function or operator. For a decimal literal, its spelling. */
    public String name() {
        return name;
    }

    /** Its operands. The input of a filter, test or method comes first, and named arguments come last. */
    public List<Term> parts() {
        return parts;
    }

    @Override
    public int line() {
        return line;
    }

    /** The value of a literal; null for any other term. */
    public @Nullable Object constant() {
        return kind == Kind.LITERAL ? detail : null;
    }

    /** The text of a string literal; null for any other term. */
    public @Nullable String text() {
        return constant() instanceof String text ? text : null;
    }

    /** The names of the named arguments of a call. */
    public List<String> named() {
        return detail instanceof String[] names ? Arrays.asList(names) : List.of();
    }

    public Macro macro() {
        return (Macro) Objects.requireNonNull(detail);
    }

    public Statement.Body body() {
        return (Statement.Body) Objects.requireNonNull(detail);
    }

    public VariableUse use() {
        return Objects.requireNonNull(use);
    }

    /** What {@code suil.data('name')} or {@code suil.builtin('name')} asks for; null for a plain name. */
    VariableUse.@Nullable Role spelled() {
        return detail instanceof VariableUse.Role role ? role : null;
    }

    void isUsed(VariableUse how) {
        use = how;
    }

    @Override
    public List<? extends SyntaxNode> children() {
        if (kind == Kind.MACRO) {
            List<SyntaxNode> all = new ArrayList<>(macro().defaults().values());
            all.add(macro().body());
            return all;
        }
        return kind == Kind.CAPTURE ? List.of(body()) : parts;
    }

    /** The keys of a path, starting with its variable; empty if this term is not a path. */
    public List<String> keys() {
        Deque<String> keys = new ArrayDeque<>();
        Term at = this;
        for (; at.kind == Kind.ATTRIBUTE; at = at.parts.get(0)) {
            keys.addFirst(Objects.requireNonNullElse(at.parts.get(1).text(), ANY_KEY));
        }
        keys.addFirst(at.name);
        return at.kind == Kind.VARIABLE ? List.copyOf(keys) : List.of();
    }

    /** Whether its value is made from its operands. Other terms only hold or pass on values. */
    public boolean computes() {
        return switch (kind) {
            case ATTRIBUTE, SLICE, FILTER, TEST, METHOD, OPERATOR, COMPARISON -> true;
            default -> false;
        };
    }

    /** Whether it is a method that changes its list or mapping. */
    public boolean changesInput() {
        return kind == Kind.METHOD
                && switch (name) {
                    case "append",
                            "extend",
                            "insert",
                            "remove",
                            "pop",
                            "sort",
                            "reverse",
                            "clear",
                            "update",
                            "setdefault",
                            "__setitem__" -> true;
                    default -> false;
                };
    }
}
