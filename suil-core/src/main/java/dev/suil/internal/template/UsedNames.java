package dev.suil.internal.template;

import dev.suil.internal.problem.Suggest;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.AutoEscapeNode;
import io.pebbletemplates.pebble.node.BlockNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ExtendsNode;
import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.ImportNode;
import io.pebbletemplates.pebble.node.MacroNode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.TestInvocationExpression;
import io.pebbletemplates.pebble.node.expression.ArrayExpression;
import io.pebbletemplates.pebble.node.expression.BinaryExpression;
import io.pebbletemplates.pebble.node.expression.ContextVariableExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.FilterInvocationExpression;
import io.pebbletemplates.pebble.node.expression.FunctionOrMacroInvocationExpression;
import io.pebbletemplates.pebble.node.expression.GetAttributeExpression;
import io.pebbletemplates.pebble.node.expression.LiteralStringExpression;
import io.pebbletemplates.pebble.node.expression.MapExpression;
import io.pebbletemplates.pebble.node.expression.RenderableNodeExpression;
import io.pebbletemplates.pebble.node.expression.TernaryExpression;
import io.pebbletemplates.pebble.node.expression.UnaryExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the external variables that a template needs. Excludes loop variables and variables that it sets itself. */
final class UsedNames {

    private final List<NameUse> uses = new ArrayList<>();
    private final List<Include> includes = new ArrayList<>();
    private final Set<String> own;
    private final String file;
    /** The names that the template tests with {@code is defined}. They may be unknown everywhere in the template. */
    private final Set<String> asked = new HashSet<>();

    /**
     * A template file that another template includes by a fixed name.
     *
     * @param name the file
     * @param own the variables that the other template passes
     */
    record Include(String name, Set<String> own) {}

    /**
     * @param uses the variables, in order
     * @param includes the included files with a fixed name
     */
    record Found(List<NameUse> uses, List<Include> includes) {}

    private UsedNames(Set<String> own, String file) {
        this.own = own;
        this.file = file;
    }

    /**
     * Finds the variables used in the syntax tree under {@code root}.
     *
     * @param imported the names that the template gives to imported files
     * @param file the template's name in errors
     * @throws MistakeException if a filter or a test does not exist
     */
    static Found of(Node root, Set<String> imported, String file) {
        UsedNames names = new UsedNames(new HashSet<>(imported), file);
        names.visit(root, false);
        return new Found(
                names.uses.stream()
                        .map(use -> names.asked.contains(use.name())
                                ? new NameUse(use.name(), use.part(), true, use.line())
                                : use)
                        .toList(),
                List.copyOf(names.includes));
    }

    private void all(Iterable<? extends @Nullable Node> nodes) {
        nodes.forEach(node -> visit(node, false));
    }

    private void visit(@Nullable Node node, boolean optional) {
        if (node instanceof BodyNode body) {
            all(body.getChildren());
        } else if (node instanceof PrintNode print) {
            visit(print.getExpression(), false);
        } else if (node instanceof Condition condition) {
            visit(condition.operand(), optional);
        } else if (node instanceof IfNode choice) {
            choice.getConditionsWithBodies().forEach(branch -> all(List.of(branch.getLeft(), branch.getRight())));
            visit(choice.getElseBody(), false);
        } else if (node instanceof ForNode walk) {
            visit(walk.getIterable(), false);
            within(Set.of(walk.getIterationVariable(), "loop"), walk.getBody());
            visit(walk.getElseBody(), false);
        } else if (node instanceof SetNode set) {
            visit(set.getValue(), false);
            own.add(set.getName());
        } else if (node instanceof MacroNode macro) {
            // a macro knows only its arguments; other names in it are reported when it is called
            visit(macro.getArgs(), false);
        } else if (node instanceof IncludedFile include) {
            include(include);
        } else if (node instanceof BlockNode block) {
            visit(block.getBody(), false);
        } else if (node instanceof AutoEscapeNode escape) {
            visit(escape.getBody(), false);
        } else if (node instanceof ImportNode imported) {
            visit(imported.getImportExpression(), false);
        } else if (node instanceof ExtendsNode parent) {
            visit(parent.getParentExpression(), false);
        } else {
            expression(node, optional);
        }
    }

    private void expression(@Nullable Node node, boolean optional) {
        if (node instanceof ContextVariableExpression variable) {
            use(variable, null, optional);
        } else if (node instanceof GetAttributeExpression path) {
            boolean plain = path.getAttributeNameExpression() instanceof LiteralStringExpression;
            if (path.getNode() instanceof ContextVariableExpression variable) {
                use(
                        variable,
                        plain ? ((LiteralStringExpression) path.getAttributeNameExpression()).getValue() : null,
                        optional);
            } else {
                visit(path.getNode(), optional);
            }
            visit(path.getAttributeNameExpression(), false);
            visit(path.getArgumentsNode(), false);
        } else if (node instanceof BinaryExpression<?> pair) {
            boolean defined = pair.getRightExpression() instanceof TestInvocationExpression test
                    && test.getTestName().equals("defined");
            if (defined && pair.getLeftExpression() instanceof ContextVariableExpression variable) {
                asked.add(variable.getName());
            }
            visit(pair.getLeftExpression(), optional || defined || isDefault(pair.getRightExpression()));
            visit(pair.getRightExpression(), false);
        } else if (node instanceof UnaryExpression one) {
            visit(one.getChildExpression(), optional);
        } else if (node instanceof TernaryExpression choice) {
            all(List.of(choice.getExpression1(), choice.getExpression2(), choice.getExpression3()));
        } else if (node instanceof FilterInvocationExpression filter) {
            known(
                    "filter",
                    filter.getFilterName(),
                    Filters.all().keySet(),
                    Jinja.filter(filter.getFilterName()),
                    filter);
            visit(filter.getArgs(), false);
        } else if (node instanceof TestInvocationExpression test) {
            known("test", test.getTestName(), Tests.all().keySet(), Jinja.test(test.getTestName()), test);
            visit(test.getArgs(), false);
        } else if (node instanceof FunctionOrMacroInvocationExpression call) {
            visit(call.getArguments(), false);
        } else if (node instanceof ArrayExpression list) {
            all(list.getValues());
        } else if (node instanceof MapExpression map) {
            all(map.getEntries().keySet());
            all(map.getEntries().values());
        } else if (node instanceof RenderableNodeExpression body) {
            visit(body.getNode(), false);
        } else if (node instanceof ArgumentsNode arguments) {
            if (arguments.getPositionalArgs() != null) {
                arguments.getPositionalArgs().forEach(one -> visit(one.getValueExpression(), false));
            }
            if (arguments.getNamedArgs() != null) {
                arguments.getNamedArgs().forEach(one -> visit(one.getValueExpression(), false));
            }
        }
    }

    private void known(String what, String name, Set<String> known, Optional<String> instead, Expression<?> place) {
        if (!known.contains(name)) {
            throw new MistakeException(
                    Messages.text("UsedNames.unknown", what, name),
                    instead.orElseGet(() -> Suggest.hint(name, new TreeSet<>(known))),
                    place.getLineNumber(),
                    file);
        }
    }

    private static boolean isDefault(@Nullable Node right) {
        return right instanceof FilterInvocationExpression filter
                && filter.getFilterName().equals("default");
    }

    private void use(ContextVariableExpression variable, @Nullable String part, boolean optional) {
        if (!own.contains(variable.getName())) {
            uses.add(new NameUse(variable.getName(), part, optional, variable.getLineNumber()));
        }
    }

    private void within(Set<String> more, Node body) {
        Set<String> added = new HashSet<>(more);
        added.removeAll(own);
        own.addAll(added);
        visit(body, false);
        own.removeAll(added);
    }

    private void include(IncludedFile include) {
        visit(include.file(), false);
        visit(include.variables(), false);
        if (include.file() instanceof LiteralStringExpression name) {
            Set<String> given = new HashSet<>(own);
            if (include.variables() != null) {
                include.variables().getEntries().keySet().forEach(key -> {
                    if (key instanceof LiteralStringExpression literal) {
                        given.add(literal.getValue());
                    }
                });
            }
            includes.add(new Include(name.getValue(), given));
        }
    }
}
