package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.SetNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the places in a template where suil's own language and Jinja give the same spelling different meanings. */
final class Differences {

    /** @param word the word on the line that the warning points to */
    record Difference(int line, String word, String message) {}

    private final Set<Difference> found = new LinkedHashSet<>();
    private final boolean all;

    private Differences(boolean all) {
        this.all = all;
    }

    /** The places of each printed {@code or}, which surprises everybody. */
    static List<Difference> printedOr(Node root) {
        Differences differences = new Differences(false);
        differences.visit(root, false, false);
        return List.copyOf(differences.found);
    }

    /** All places, in a file that was probably written for Jinja. */
    static List<Difference> all(Node root, String source) {
        Differences differences = new Differences(true);
        if (source.startsWith(JinjaSettings.HEADER)) {
            differences.add(1, "", Messages.text("Differences.header"));
        }
        differences.visit(root, false, false);
        if (source.endsWith("%}\n")
                && Pattern.compile("(?m)[^\\s}]\\s*\\{%[^%]*%}\n\\z|}}\\s*\\{%[^%]*%}\n\\z")
                        .matcher(lastLine(source))
                        .find()) {
            differences.add((int) source.lines().count(), "", Messages.text("Differences.finalNewline"));
        }
        return List.copyOf(differences.found);
    }

    private static String lastLine(String source) {
        return source.substring(source.lastIndexOf('\n', source.length() - 2) + 1);
    }

    private void add(int line, String word, String message) {
        if (all) {
            found.add(new Difference(line, word, message));
        }
    }

    private void visit(Node node, boolean printed, boolean inLoop) {
        if (node instanceof Term term) {
            term(term, printed);
        } else if (node instanceof Printed print && isBoolean(print.expression()) && !isOr(print.expression())) {
            add(print.line(), "", Messages.text("Differences.booleans"));
        } else if (node instanceof SetNode set && inLoop) {
            add(set.getLineNumber(), "set", Messages.text("Differences.set"));
        }
        boolean tested = node instanceof Term term
                && (isBoolean(term) && term.kind() != Term.Kind.BRACKETS && term.kind() != Term.Kind.COMPARISON);
        boolean shown = node instanceof Printed
                || (all && node instanceof SetNode)
                || (printed && node instanceof Term && !tested);
        Nodes.below(node).forEach(one -> visit(one, shown, inLoop || node instanceof Loop));
    }

    private void term(Term term, boolean printed) {
        int line = term.line();
        String name = term.name();
        switch (term.kind()) {
            case LOGIC -> {
                if (printed && name.equals("or")) {
                    found.add(new Difference(line, name, Messages.text("Differences.or")));
                } else {
                    term.parts().forEach(this::truth);
                }
            }
            case CONDITION -> truth(term.parts().get(0));
            case ATTRIBUTE -> {
                String key = String.valueOf(Term.text(term.parts().get(1)));
                if (term.parts().get(0) instanceof Term owner
                        && owner.name().equals("loop")
                        && key.matches("(rev)?index")) {
                    add(line, "loop", Messages.text("Differences.index", key));
                }
            }
            case FUNCTION -> {
                if (name.equals("range") && term.parts().size() == 2) {
                    add(line, name, Messages.text("Differences.range"));
                }
            }
            case FILTER, TEST -> applied(term);
            case OPERATOR, OTHER -> {
                if (name.equals("/")) {
                    add(line, name, Messages.text("Differences.division"));
                } else if (name.equals("#{")) {
                    add(line, name, Messages.text("Differences.interpolation"));
                } else if (name.matches("[*/%]+")
                        && term.parts().stream()
                                .anyMatch(part ->
                                        part instanceof Term one && one.name().equals("~"))) {
                    add(line, "~", Messages.text("Differences.precedence", name, "~"));
                }
            }
            default -> {}
        }
    }

    private void applied(Term term) {
        String name = term.name();
        if (term.parts().get(0) instanceof Term input
                && input.parts().size() == 2
                && (input.kind() == Term.Kind.OPERATOR || input.kind() == Term.Kind.COMPARISON)) {
            add(term.line(), name, Messages.text("Differences.precedence", name, input.name()));
        }
        boolean plain = term.parts().size() == 1;
        String message = switch (name) {
            case "default", "d" -> term.parts().size() > 2 ? null : Messages.text("Differences.default");
            case "defined", "undefined" -> Messages.text("Differences.defined");
            case "sort", "unique" -> plain ? Messages.text("Differences.order", name) : null;
            case "hash" -> plain ? Messages.text("Differences.hash") : null;
            case "basename", "dirname" -> Messages.text("Differences.path", name);
            default -> null;
        };
        if (message != null) {
            add(term.line(), name, message);
        }
    }

    private void truth(Node operand) {
        if (operand instanceof Term term && term.kind() == Term.Kind.BRACKETS) {
            truth(term.parts().get(0));
        } else if (operand instanceof Term term
                && !isBoolean(term)
                && !term.name().matches("length|count|int|list")) {
            List<String> path = Nodes.keys(term);
            if (path.isEmpty() || !path.get(0).equals("loop")) {
                add(term.line(), path.isEmpty() ? term.name() : path.get(0), Messages.text("Differences.truth"));
            }
        }
    }

    private static boolean isOr(Node node) {
        return node instanceof Term term
                && (term.kind() == Term.Kind.BRACKETS
                        ? isOr(term.parts().get(0))
                        : term.name().equals("or"));
    }

    private static boolean isBoolean(Node node) {
        return node instanceof Term term
                && switch (term.kind()) {
                    case LOGIC, CONDITION, COMPARISON, TEST -> true;
                    case BRACKETS -> isBoolean(term.parts().get(0));
                    case FILTER -> term.name().equals("bool");
                    case METHOD -> term.name().matches("(starts|ends)with|is.*");
                    default -> term.constant() instanceof Boolean;
                };
    }
}
