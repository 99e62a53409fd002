package dev.suil.internal.template.syntax;

import dev.suil.internal.template.filters.BuiltinNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a template uses a variable in one place.
 *
 * @param member the key after it, for {@link Role#MEMBER}
 * @param keys its name and the fixed keys after it. Nothing outside of that path is read
 */
public record VariableUse(Role role, @Nullable String member, List<String> keys) {

    /** The built-in names, which can also be keys of the data. */
    public static final Set<String> BUILT_IN_NAMES = Set.of("node", "os", "host", "facts", "item", "key");

    /** Keeps every walk of the tree within the stack. */
    private static final int DEEPEST = 500;

    /** The filters and methods that make sense for a built-in mapping. */
    private static final Pattern OF_MAPPINGS =
            Pattern.compile("(to_(nice_)?|to)?(json|yaml)|dict2items|dictsort|items|keys|values|get|copy"
                    + "|combine|merge|without|lines|length|count|list|sort|urlencode|extract");

    public enum Role {
        /** As a string, a number or a condition. */
        SCALAR,
        /** Like {@link #SCALAR}, before {@code default}. */
        OPTIONAL,
        /** Before a key. */
        MEMBER,
        OTHER,
        /** {@code suil.data('name')} */
        DATA,
        /** {@code suil.builtin('name')} */
        BUILT_IN
    }

    /**
     * Tells each variable below {@code root} how it is used.
     *
     * @param mostNodes a chain of comparisons has its middle operands twice, so nested chains can make a tree explode
     * @throws MistakeException if the tree is too deep
     */
    static void assign(SyntaxNode root, long mostNodes, String file) {
        assign(root, Role.OTHER, new ArrayList<>(), new long[] {mostNodes}, file);
    }

    private static void assign(SyntaxNode node, Role role, List<SyntaxNode> around, long[] left, String file) {
        if (around.size() > DEEPEST || --left[0] < 0) {
            throw MistakeException.tooDeep(file, node.line());
        } else if (node instanceof Term term && term.kind() == Term.Kind.VARIABLE) {
            term.isUsed(of(term, role, around));
        }
        around.add(node);
        List<? extends SyntaxNode> children = node.children();
        for (int i = 0; i < children.size(); i++) {
            Role inner = node instanceof Term term
                    ? ofPart(term, i, role)
                    : node instanceof Statement.Print ? Role.SCALAR : Role.OTHER;
            assign(children.get(i), inner, around, left, file);
        }
        around.remove(around.size() - 1);
    }

    @SuppressWarnings("ReferenceEquality") // the variable can also be the key
    private static VariableUse of(Term variable, Role role, List<SyntaxNode> around) {
        List<String> keys = new ArrayList<>(List.of(variable.name()));
        Object member = null;
        Term at = variable;
        for (int i = around.size() - 1; i >= 0 && around.get(i) instanceof Term outer; i--) {
            boolean attribute = outer.kind() == Term.Kind.ATTRIBUTE;
            boolean gets = outer.kind() == Term.Kind.METHOD
                    && outer.name().equals("get")
                    && outer.parts().size() > 1;
            if (!(attribute || gets) || outer.parts().get(0) != at) {
                break;
            }
            member = attribute && at == variable ? outer.parts().get(1).constant() : member;
            String key = outer.parts().get(1).text();
            if (key == null) {
                break;
            }
            keys.add(key);
            at = outer;
        }
        Role spelled = variable.spelled();
        return spelled != null || member == null
                ? new VariableUse(spelled != null ? spelled : role, null, List.copyOf(keys))
                : new VariableUse(Role.MEMBER, member.toString(), List.copyOf(keys));
    }

    private static Role ofPart(Term term, int position, Role whole) {
        return switch (term.kind()) {
            case BRACKETS, CHOICE, LOGIC, LIST, TUPLE, MAPPING, MACRO, CAPTURE -> whole;
            case FILTER, METHOD ->
                BuiltinNames.FOR_MISSING.contains(term.name())
                        ? whole == Role.SCALAR && position == 0 ? Role.OPTIONAL : whole
                        : OF_MAPPINGS.matcher(term.name()).matches() ? Role.OTHER : Role.SCALAR;
            case COMPARISON -> term.name().endsWith("in") && position == 1 ? Role.OTHER : Role.SCALAR;
            case ATTRIBUTE -> position == 0 ? Role.OTHER : Role.SCALAR;
            case FUNCTION -> Role.OTHER;
            default -> Role.SCALAR;
        };
    }
}
