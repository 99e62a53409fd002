package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.data.Truth;
import dev.suil.internal.template.VariableNames.NameUse;
import dev.suil.problem.Problem;
import io.pebbletemplates.pebble.node.expression.Expression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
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
        return attempt(variables, () -> template.render(variables.revealed()));
    }

    @Override
    public @Nullable Object value(Variables variables) {
        @Nullable Expression<?> only = template.expression();
        if (only == null) {
            return render(variables);
        }
        return attempt(variables, () -> Variables.Found.of(template.evaluate(only, variables.revealed())))
                .revealed();
    }

    @Override
    public Variables.Found find(Variables variables) {
        Expression<?> only = Objects.requireNonNull(template.expression());
        return attempt(variables, () -> {
            @Nullable Object open = template.evaluate(only, variables.open());
            return variables.confidential()
                    ? new Variables.Found(open, template.evaluate(only, variables.revealed()))
                    : Variables.Found.of(open);
        });
    }

    @Override
    public boolean isTrue(Variables variables) {
        Expression<?> only = new Condition(Objects.requireNonNull(template.expression()));
        return attempt(variables.unbroken(), () -> Truth.ofObject(template.evaluate(only, variables.open())));
    }

    private <T> T attempt(Variables variables, Supplier<T> step) {
        List<Problem> unknown = new ArrayList<>();
        check(template, variables.names(), unknown);
        if (variables.isBroken()) {
            names().forEach(name -> variables.problem(name).ifPresent(unknown::add));
        }
        if (!unknown.isEmpty()) {
            throw new TemplateException(unknown.get(0));
        }
        try {
            return Effort.limited(step);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw errors.rendering(e, place, variables);
        }
    }

    @Override
    public List<Problem> check(VariableNames known) {
        List<Problem> problems = new ArrayList<>();
        check(template, known, new HashSet<>(), problems);
        return problems;
    }

    /** Checks included files too. They can use the variables passed by the including file. */
    private void check(Compiled from, VariableNames known, Set<UsedNames.Include> done, List<Problem> problems) {
        check(from, known, problems);
        for (UsedNames.Include include : from.names().includes()) {
            if (done.add(include)) {
                try {
                    check(files.apply(include.name()), known.with(include.own()), done, problems);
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
