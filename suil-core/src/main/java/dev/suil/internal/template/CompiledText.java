package dev.suil.internal.template;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.ParsedTemplate;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.template.eval.Rendering;
import dev.suil.internal.template.reads.AnsibleHints;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.reads.PathSource;
import dev.suil.internal.template.reads.TemplateReads;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.reads.VariableNames.NameUse;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.SyntaxNode;
import dev.suil.internal.template.syntax.Term;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A string, a template file or an expression that is ready to be rendered.
 *
 * @param source its text; empty for a file and for a dotted path
 * @param place where it is written; for a file, the file itself
 */
record CompiledText(ParsedTemplate template, String source, Origin place, TemplateErrors errors, Optional<KeyPath> path)
        implements Text, Expression {

    @Override
    public CharSequence print(Variables variables) {
        return (CharSequence) Objects.requireNonNull(attempt(variables, variables.revealed(), false, Rendering::text));
    }

    @Override
    public @Nullable Object value(Variables variables) {
        Term only = template.expression();
        return only == null ? print(variables) : value(only, variables, variables.revealed(), false);
    }

    @Override
    public Variables.Found find(Variables variables) {
        Object open = value(expression(), variables, variables.open(), false);
        return variables.confidential()
                ? new Variables.Found(open, value(expression(), variables, variables.revealed(), false))
                : Variables.Found.of(open);
    }

    Term expression() {
        return Objects.requireNonNull(template.expression());
    }

    @Override
    public Object truth(Variables variables) {
        try {
            return truth(expression(), variables);
        } catch (TemplateException e) {
            throw names().stream()
                    .filter(e::lacks)
                    .flatMap(name -> variables.problem(name).stream())
                    .findFirst()
                    .map(TemplateException::new)
                    .orElse(e);
        }
    }

    /** A secret must not decide, except that one which is tested alone is always true. */
    private Object truth(Term term, Variables variables) {
        Variables known = variables.unbroken();
        Term condition = Term.condition(term);
        Object open = Objects.requireNonNull(value(condition, known, known.open(), true));
        if (open instanceof Boolean
                && known.confidential()
                && known.secrets().hasPlainText()
                && known.rules().author() != RenderRules.Author.READY_MODULE
                && !open.equals(value(condition, known, known.revealed(), true))
                && path.isEmpty()) {
            throw new TemplateException(
                    Problem.of(ProblemCode.MODULE_TEMPLATE, place, Messages.text("CompiledText.secretDecides"))
                            .withOther(known.lastSecret())
                            .withHint(Messages.text("Desired.plainDataHint")));
        }
        return open;
    }

    @Override
    public boolean isFalseWithout(List<String> names, Variables variables) {
        return isFalseWithout(expression(), names, variables);
    }

    private boolean isFalseWithout(Term part, List<String> names, Variables variables) {
        if (part.kind() == Term.Kind.BRACKETS
                || (part.kind() == Term.Kind.LOGIC && part.name().equals("and"))) {
            return part.parts().stream().anyMatch(one -> isFalseWithout(one, names, variables));
        }
        return !part.has(term -> term.kind() == Term.Kind.VARIABLE && names.contains(term.name()))
                && Boolean.FALSE.equals(truth(part, variables));
    }

    @Override
    public List<String> guardedNames() {
        return template.needs().guarded();
    }

    @Override
    public List<String> names() {
        return template.needs().uses().stream().map(NameUse::name).distinct().toList();
    }

    /** A new walk of this template, inside the loops of {@code scope}. */
    TemplateReads reads(Map<String, PathSource> scope) {
        return new TemplateReads(
                template.name(), scope, (line, word) -> errors.place(template.name(), line, place, word));
    }

    /** Warnings for Ansible's names that suil does not supply, by variable. A guard would hide them. */
    List<Map.Entry<String, Problem>> unsupplied() {
        List<Map.Entry<String, Problem>> found = new ArrayList<>();
        unsupplied(template.body(), found);
        return found;
    }

    /** The path that {@code term} reads, also as {@code facts.get('key')} or {@code 'key' in facts}. */
    private static List<String> asked(Term term) {
        if (term.parts().size() > 1 && term.name().matches("get|in|not in")) {
            int owner = term.name().equals("get") ? 0 : 1;
            List<String> path = term.parts().get(owner).keys();
            String key = term.parts().get(1 - owner).text();
            if (key != null && !path.isEmpty() && AnsibleVariables.has(path.get(0))) {
                return Stream.concat(path.stream(), Stream.of(key)).toList();
            }
        }
        return term.keys();
    }

    private void unsupplied(SyntaxNode node, List<Map.Entry<String, Problem>> found) {
        List<String> keys = node instanceof Term term ? asked(term) : List.of();
        if (keys.isEmpty()) {
            node.children().forEach(one -> unsupplied(one, found));
            return;
        }
        String name = keys.get(0);
        AnsibleVariables.unsupplied(keys)
                .filter(one -> AnsibleVariables.has(name) || names().contains(name))
                .ifPresent(one -> found.add(Map.entry(
                        name,
                        Problem.of(
                                        ProblemCode.MODULE_TEMPLATE,
                                        errors.place(template.name(), node.line(), place, name),
                                        Messages.text("CompiledText.unsupplied", one))
                                .withHint(AnsibleHints.variable(one, null)
                                        .orElseGet(() -> Messages.text("Jinja.otherFact"))))));
    }

    private @Nullable Object value(
            Term term, Variables variables, Map<String, @Nullable Object> values, boolean condition) {
        return attempt(variables, values, condition, rendering -> rendering.value(term));
    }

    private @Nullable Object attempt(
            Variables variables,
            Map<String, @Nullable Object> values,
            boolean condition,
            Function<Rendering, @Nullable Object> step) {
        requireNames(variables);
        Rendering.Listener listener =
                new Rendering.Listener((file, line) -> errors.place(file, line, place, null), variables::joined);
        try {
            return step.apply(
                    new Rendering(template, values, variables.rules(), variables.secrets(), condition, listener));
        } catch (MistakeException e) {
            throw errors.rendering(e, place, variables);
        } catch (StackOverflowError e) {
            throw errors.problem(start(), Messages.text("TemplateErrors.endlessRecursion"), null);
        } catch (OutOfMemoryError e) {
            throw errors.problem(start(), Messages.text("TemplateErrors.outOfMemory"), null);
        } catch (RuntimeException e) {
            // A message of Java can hold a value, which may be a secret.
            throw errors.problem(start(), Messages.text("TemplateErrors.cannotRender"), null);
        }
    }

    private Origin start() {
        return template.name().equals(MistakeException.IN_PLACE)
                ? place
                : errors.place(template.name(), 1, place, null);
    }

    private void requireNames(Variables variables) {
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
    }

    @Override
    public List<Problem> check(VariableNames known) {
        List<Problem> problems = new ArrayList<>();
        unknownCalls(problems);
        check(template, known, new HashSet<>(), problems);
        return problems;
    }

    private void unknownCalls(List<Problem> problems) {
        template.needs()
                .calls()
                .forEach(call -> problems.add(errors.of(call, place).problem()));
    }

    /** Checks included files too. They can use the variables passed by the including file. */
    private void check(
            ParsedTemplate from, VariableNames known, Set<TemplateReads.Include> done, List<Problem> problems) {
        check(from, known, problems);
        for (TemplateReads.Include include : from.needs().includes()) {
            String name = include.name();
            if (name != null && include.required() && done.add(include)) {
                try {
                    ParsedTemplate file = from.other(from.resolve(name))
                            .orElseThrow(() -> new MistakeException(
                                    Messages.text("Templates.unknownTemplate", name),
                                    null,
                                    from.name(),
                                    include.line()));
                    if (!include.optional()) {
                        check(file, known.with(include.own().keySet()), done, problems);
                    }
                } catch (MistakeException e) {
                    problems.add(errors.of(e, place).problem());
                }
            }
        }
    }

    private void check(ParsedTemplate from, VariableNames known, List<Problem> problems) {
        for (NameUse use : from.needs().uses()) {
            Optional<VariableNames.Wrong> wrong = known.check(use);
            if (wrong.isPresent()) {
                problems.add(errors.unknown(wrong.get(), from.name(), use.line(), place, source));
            }
        }
    }
}
