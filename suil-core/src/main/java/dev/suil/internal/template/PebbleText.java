package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.internal.template.python.Python;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import io.pebbletemplates.pebble.node.Node;
import io.pebbletemplates.pebble.node.expression.Expression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A string, a template file or an expression that Pebble evaluates.
 *
 * @param source its text; empty for a file
 * @param place where it is written; for a file, the file itself
 * @param files returns the template files that it includes
 */
record PebbleText(
        Compiled template, String source, Origin place, TemplateErrors errors, Function<String, Compiled> files)
        implements Text, dev.suil.internal.template.Expression {

    @Override
    public String render(Variables variables) {
        return String.valueOf(attempt(variables, () -> template.render(variables.revealed())));
    }

    @Override
    public @Nullable Object value(Variables variables) {
        @Nullable Expression<?> only = template.expression();
        if (only == null) {
            return render(variables);
        }
        return attempt(variables, () -> template.evaluate(only, variables.revealed()));
    }

    @Override
    public Variables.Found find(Variables variables) {
        Expression<?> only = Objects.requireNonNull(template.expression());
        @Nullable Object open = attempt(variables, () -> template.evaluate(only, variables.open()));
        return variables.confidential()
                ? new Variables.Found(open, attempt(variables, () -> template.evaluate(only, variables.revealed())))
                : Variables.Found.of(open);
    }

    @Override
    public Object truth(Variables variables) {
        return truth(condition(), variables);
    }

    @Override
    public boolean isFalseWithout(List<String> names, Variables variables) {
        return isFalseWithout(Objects.requireNonNull(template.expression()), names, variables);
    }

    private boolean isFalseWithout(Expression<?> part, List<String> names, Variables variables) {
        if (part instanceof Term term
                && (term.kind() == Term.Kind.BRACKETS
                        || (term.kind() == Term.Kind.LOGIC && term.name().equals("and")))) {
            return term.parts().stream().anyMatch(one -> isFalseWithout(one, names, variables));
        }
        return !Nodes.any(part, term -> term.kind() == Term.Kind.VARIABLE && names.contains(term.name()))
                && Boolean.FALSE.equals(truth(new Operators(template.isJinja()).condition(part), variables));
    }

    @Override
    public List<String> guardedNames() {
        return template.names().guarded();
    }

    private Object truth(Expression<?> only, Variables variables) {
        Variables known = variables.unbroken();
        Object value = attempt(known, true, () -> template.evaluate(only, known.open()));
        if (known.isUnknown(value)) {
            return String.valueOf(value);
        }
        boolean open = Truth.ofObject(value);
        if (known.confidential()
                && known.secrets().hasPlainText()
                && !known.rules().expectsDigests()
                && open != Truth.ofObject(attempt(known, true, () -> template.evaluate(only, known.revealed())))) {
            throw new TemplateException(
                    Problem.of(ProblemCode.MODULE_TEMPLATE, place, Messages.text("PebbleText.secretDecides"))
                            .withOther(known.lastSecret())
                            .withHint(Messages.text("Desired.plainDataHint")));
        }
        return open;
    }

    private Expression<?> condition() {
        return new Operators(template.isJinja()).condition(Objects.requireNonNull(template.expression()));
    }

    @Override
    public String printed(@Nullable Object value) {
        return template.isJinja() && value != null ? Python.str(value) : Printed.text(value);
    }

    /** A new walk of this template, inside the loops of {@code scope}. */
    TemplateReads reads(Map<String, DataReads.Source> scope) {
        String file = template.getName();
        return new TemplateReads(
                file, template.isJinja(), scope, (line, word) -> errors.place(file, line, place, word));
    }

    /** Warnings for the places where Jinja has another meaning: {@code all} of them, or only each printed {@code or}. */
    List<Problem> differences(boolean all, String text) {
        return (all ? Differences.all(template.body(), text) : Differences.printedOr(template.body()))
                .stream()
                        .map(one -> Problem.of(
                                        ProblemCode.MODULE_TEMPLATE,
                                        errors.place(
                                                template.getName(),
                                                one.line(),
                                                place,
                                                one.word().isEmpty() ? null : one.word()),
                                        one.message())
                                .withHint(
                                        all
                                                ? Messages.text("Differences.fileHint")
                                                : Messages.text("Differences.orHint")))
                        .toList();
    }

    /** Warnings for the blocks that Jinja treats differently. */
    List<Problem> blocks() {
        return Blocks.differences(template.body()).stream()
                .map(one -> Problem.of(
                        ProblemCode.MODULE_TEMPLATE,
                        errors.place(template.getName(), one.line(), place, one.word()),
                        one.message()))
                .toList();
    }

    /** Warnings for Ansible's names that suil does not supply, by variable. A guard would hide them. */
    List<Map.Entry<String, Problem>> unsupplied() {
        List<Map.Entry<String, Problem>> found = new ArrayList<>();
        unsupplied(template.body(), found);
        return found;
    }

    /** The path that {@code node} reads, also as {@code facts.get('key')} or {@code 'key' in facts}. */
    private static List<String> asked(Node node) {
        if (node instanceof Term term && term.parts().size() > 1 && term.name().matches("get|in|not in")) {
            int owner = term.name().equals("get") ? 0 : 1;
            List<String> path = Nodes.keys(term.parts().get(owner));
            String key = Term.text(term.parts().get(1 - owner));
            if (key != null && !path.isEmpty() && AnsibleVariables.has(path.get(0))) {
                return Stream.concat(path.stream(), Stream.of(key)).toList();
            }
        }
        return Nodes.keys(node);
    }

    private void unsupplied(Node node, List<Map.Entry<String, Problem>> found) {
        List<String> path = asked(node);
        if (path.isEmpty()) {
            Nodes.below(node).forEach(one -> unsupplied(one, found));
            return;
        }
        String name = path.get(0);
        boolean free =
                template.names().uses().stream().anyMatch(use -> use.name().equals(name));
        Optional<String> missing = !AnsibleVariables.has(name)
                ? AnsibleVariables.unsupplied(path).filter(one -> free)
                : template.isJinja()
                        ? AnsibleVariables.unsupplied(path)
                        : Optional.of(name).filter(one -> free);
        missing.ifPresent(one -> found.add(Map.entry(
                name,
                Problem.of(
                                ProblemCode.MODULE_TEMPLATE,
                                errors.place(template.getName(), ((Term) node).line(), place, name),
                                Messages.text("PebbleText.unsupplied", one))
                        .withHint(Jinja.variable(one, null).orElseGet(() -> Messages.text("Jinja.otherFact"))))));
    }

    private @Nullable Object attempt(Variables variables, Supplier<@Nullable Object> step) {
        return attempt(variables, false, step);
    }

    private @Nullable Object attempt(Variables variables, boolean condition, Supplier<@Nullable Object> step) {
        List<Problem> unknown = new ArrayList<>();
        check(template, variables.names(), unknown);
        unknownCalls(unknown);
        if (variables.isBroken()) {
            names().forEach(name -> variables.problem(name).ifPresent(problem -> {
                unknown.add(problem);
                Optional.ofNullable(variables.rules().printed()).ifPresent(printed -> printed.read(name));
            }));
        }
        if (!unknown.isEmpty()) {
            throw new TemplateException(unknown.get(0));
        }
        Rendering rendering =
                new Rendering(variables, condition, (file, line) -> errors.place(file, line, place, null));
        try {
            return rendering.run(step);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            if (rendering.lacksFile()) {
                return Unknown.of("template");
            }
            throw errors.rendering(e, place, variables);
        }
    }

    @Override
    public List<Problem> check(VariableNames known) {
        List<Problem> problems = new ArrayList<>();
        unknownCalls(problems);
        check(template, known, new HashSet<>(), problems);
        return problems;
    }

    private void unknownCalls(List<Problem> problems) {
        template.names()
                .calls()
                .forEach(call -> problems.add(errors.compiling(call, place).problem()));
    }

    /** Checks included files too. They can use the variables passed by the including file. */
    private void check(Compiled from, VariableNames known, Set<TemplateReads.Include> done, List<Problem> problems) {
        check(from, known, problems);
        for (TemplateReads.Include include : from.names().includes()) {
            String name = include.name();
            if (name != null && include.required() && done.add(include)) {
                try {
                    Compiled file = files.apply(name);
                    if (!include.optional()) {
                        check(file, known.with(include.own().keySet()), done, problems);
                    }
                } catch (RuntimeException e) {
                    problems.add(errors.compiling(e, place).problem());
                }
            }
        }
    }

    private void check(Compiled from, VariableNames known, List<Problem> problems) {
        for (NameUse use : from.names().uses()) {
            known.check(use)
                    .ifPresent(wrong -> problems.add(errors.unknown(wrong, from.getName(), use.line(), place, source)));
        }
    }

    @Override
    public List<String> names() {
        return template.names().uses().stream().map(NameUse::name).distinct().toList();
    }
}
