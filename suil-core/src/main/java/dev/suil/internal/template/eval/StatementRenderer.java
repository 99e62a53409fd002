package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.syntax.AssignedNames;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Statement;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Namespace;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Unknown;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one rendering. From the first {@link Unknown} condition on, it renders each possible branch. */
final class StatementRenderer {

    private static final String LOOP = Messages.text("Rendering.loop");

    private final Rendering rendering;
    private final OtherFiles files;

    StatementRenderer(Rendering rendering) {
        this.rendering = rendering;
        this.files = new OtherFiles(rendering);
    }

    OtherFiles files() {
        return files;
    }

    /** Renders the whole template of {@code scope}, and then the one that it extends. */
    void template(TemplateScope scope, RenderedText text) {
        for (Statement statement : scope.frame().template().body().children()) {
            run(statement, scope, text);
        }
        files.renderParent(scope, text);
    }

    /** The text of {@code body}, which is not printed yet. */
    CharSequence captured(Statement.Body body, TemplateScope scope) {
        RenderedText text = new RenderedText();
        body(body, scope, text);
        return text.finish(rendering);
    }

    private void body(Statement.Body body, TemplateScope scope, RenderedText text) {
        List<Statement> all = body.children();
        for (int i = 0; i < all.size(); i++) {
            run(all.get(i), scope, text);
        }
    }

    private void run(Statement statement, TemplateScope scope, RenderedText text) {
        try {
            if (!files.hasParent(text) || !isOutput(statement)) {
                dispatch(statement, scope, text);
            }
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(
                    e, statement instanceof Statement.For ? "'for': " : "", scope.file(), statement.line());
        }
    }

    /** After {@code extends}, a template prints nothing of its own. */
    private static boolean isOutput(Statement statement) {
        return statement instanceof Statement.Literal
                || statement instanceof Statement.Print
                || statement instanceof Statement.Block
                || statement instanceof Statement.Include;
    }

    private void dispatch(Statement statement, TemplateScope scope, RenderedText text) {
        if (statement instanceof Statement.Literal literal) {
            text.append(literal.text());
        } else if (statement instanceof Statement.Print print) {
            text.append(printed(evaluate(print.value(), scope)));
        } else if (statement instanceof Statement.Choice choice) {
            choice(choice, scope, text);
        } else if (statement instanceof Statement.Assign set) {
            assignment(set, scope);
        } else if (statement instanceof Statement.For loop) {
            loop(loop, scope, text);
        } else if (statement instanceof Statement.LostBreak lost) {
            text.lostBreak(scope.file(), lost.line());
        } else if (statement instanceof Statement.AssignKey set) {
            keyAssignment(set, scope);
        } else if (statement instanceof Statement.With with) {
            TemplateScope inner = scope.inner();
            with.values().forEach((name, value) -> inner.put(name, evaluate(value, scope)));
            body(with.body(), inner, text);
        } else if (statement instanceof Statement.Do action) {
            evaluate(action.value(), scope);
        } else if (statement instanceof Statement.Include include) {
            files.include(include, scope, text);
        } else if (statement instanceof Statement.Import imported) {
            files.imports(imported, scope);
        } else if (statement instanceof Statement.Extends parent) {
            files.extend(parent, scope, text);
        } else if (statement instanceof Statement.Block block) {
            text.append(files.block(block.name(), 0, scope, block.line()));
        }
    }

    private @Nullable Object evaluate(Term term, TemplateScope scope) {
        return rendering.terms.evaluate(term, scope);
    }

    private CharSequence printed(@Nullable Object value) {
        if (!rendering.secrets.isEmpty()) {
            rendering.secrets.prints(value);
        }
        if (value instanceof String text) {
            return text;
        } else if (value instanceof Unknown unknown) {
            return unknown;
        }
        Sizes.checkContent(value);
        Guards guards = rendering.guards();
        if (guards != null && guards.holdsUnknown(value)) {
            return guards.current(Unknown.of(UnknownTerms.written(value)));
        }
        return value == null ? "" : Python.str(value);
    }

    private void choice(Statement.Choice choice, TemplateScope scope, RenderedText text) {
        PrintedFacts printed = rendering.rules.printed();
        if (printed != null) {
            choice.branches().forEach(branch -> printed.guarded(branch.condition(), branch.body()));
        }
        branches(choice, 0, scope, text);
    }

    private void branches(Statement.Choice choice, int first, TemplateScope scope, RenderedText text) {
        Statement.Body otherwise = choice.otherwise();
        for (int i = first; i < choice.branches().size(); i++) {
            Statement.Branch branch = choice.branches().get(i);
            Object condition = evaluate(branch.condition(), scope);
            if (condition instanceof Unknown) {
                int next = i + 1;
                String guard = UnknownTerms.operand(condition);
                String all = guarded("if " + guard, guard, own -> body(branch.body(), scope, own));
                if (next < choice.branches().size() || otherwise != null) {
                    all += guarded("else", "not " + guard, own -> branches(choice, next, scope, own));
                }
                text.append(Guards.end(all));
                return;
            } else if (Boolean.TRUE.equals(condition)) {
                body(branch.body(), scope, text);
                return;
            }
        }
        if (otherwise != null) {
            body(otherwise, scope, text);
        }
    }

    private String guarded(String tag, String guard, Consumer<RenderedText> body) {
        return Objects.requireNonNull(rendering.guards()).branch(tag, guard, () -> {
            RenderedText own = new RenderedText();
            body.accept(own);
            return own.finish(rendering);
        });
    }

    /** {@code set} never changes a variable outside of the loop or the macro that it is in. */
    private void assignment(Statement.Assign set, TemplateScope scope) {
        PrintedFacts printed = rendering.rules.printed();
        Object value = printed == null
                ? evaluate(set.value(), scope)
                : printed.<@Nullable Object>assigning(set.target().names(), () -> evaluate(set.value(), scope));
        Guards guards = rendering.guards();
        assign(
                set.target(),
                value,
                guards == null || !guards.isActive()
                        ? scope::put
                        : (name, one) -> {
                            Object old = scope.get(name);
                            boolean isNew = !TemplateScope.isSet(old)
                                    && !rendering.given().has(name);
                            Object before = TemplateScope.isSet(old)
                                    ? old
                                    : rendering.given().get(name);
                            scope.put(name, isNew && guards.isInRound() ? one : guards.assigned(before, one));
                        });
    }

    private void keyAssignment(Statement.AssignKey set, TemplateScope scope) {
        if (!(evaluate(set.namespace(), scope) instanceof Namespace keys)) {
            throw new IllegalArgumentException(Messages.text("Statement.notNamespace"));
        }
        Object value = evaluate(set.value(), scope);
        Guards guards = rendering.guards();
        keys.put(set.key(), guards == null ? value : guards.assigned(keys.get(set.key()), value));
    }

    private void assign(AssignedNames target, @Nullable Object value, BiConsumer<String, @Nullable Object> variables) {
        String name = target.name();
        if (name != null) {
            variables.accept(name, value);
            return;
        }
        List<AssignedNames> parts = target.parts();
        boolean unknown = rendering.unknowns != null && (value instanceof Unknown || OpenLists.is(value));
        List<@Nullable Object> items = unknown || rendering.secrets.isUnknown(value) ? null : Python.list(value);
        if (items != null && items.size() != parts.size()) {
            throw new IllegalArgumentException(Messages.text("AssignedNames.count", parts.size()));
        }
        for (int i = 0; i < parts.size(); i++) {
            assign(
                    parts.get(i),
                    items != null ? items.get(i) : unknown ? UnknownTerms.child(value, i) : value,
                    variables);
        }
    }

    private void loop(Statement.For loop, TemplateScope scope, RenderedText text) {
        PrintedFacts printed = rendering.rules.printed();
        Object value =
                printed == null ? evaluate(loop.items(), scope) : printed.looping(() -> evaluate(loop.items(), scope));
        if (rendering.unknowns != null && (value instanceof Unknown || OpenLists.is(value))) {
            text.append(unknownLoop(loop, value, scope));
            return;
        }
        List<@Nullable Object> all =
                Python.list(rendering.secrets.isUnknown(value) ? Collections.singletonList(value) : value);
        Term filter = loop.filter();
        if (filter != null && !decides(filter, loop.target(), all, scope.inner())) {
            text.append(unknownLoop(loop, all, scope));
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            body(loop.body(), round(loop, all.get(i), new LoopRound(all, i), scope), text);
        }
        Statement.Body otherwise = loop.otherwise();
        if (all.isEmpty() && otherwise != null) {
            body(otherwise, scope.inner(), text);
        }
    }

    /** Removes the items that {@code filter} rejects, and returns whether it has an answer for each item. */
    private boolean decides(Term filter, AssignedNames target, List<@Nullable Object> items, TemplateScope scope) {
        boolean[] decided = {true};
        items.removeIf(item -> {
            rendering.count(LOOP, scope, filter.line());
            assign(target, item, scope::put);
            Object kept = evaluate(filter, scope);
            decided[0] &= !(kept instanceof Unknown);
            return !(kept instanceof Unknown) && !Boolean.TRUE.equals(kept);
        });
        return decided[0];
    }

    private TemplateScope round(Statement.For loop, @Nullable Object item, Object position, TemplateScope outer) {
        rendering.count(LOOP, outer, loop.line());
        TemplateScope scope = outer.inner();
        scope.put("loop", position);
        assign(loop.target(), item, scope::put);
        return scope;
    }

    /** The loop with one round for all that a host has, or with one for each item and gap of an open list. */
    private Unknown unknownLoop(Statement.For loop, @Nullable Object value, TemplateScope scope) {
        Guards guards = Objects.requireNonNull(rendering.guards());
        boolean open = OpenLists.is(value);
        String tag = open
                ? Guards.EACH
                : "for each of " + Unknown.of(UnknownTerms.written(value)).expression();
        Term filter = loop.filter();
        Statement.Body body = filter == null
                ? loop.body()
                : new Statement.Body(
                        List.of(new Statement.Choice(
                                List.of(new Statement.Branch(filter, loop.body())), null, loop.line())),
                        loop.line());
        String rounds = guards.repeating(() -> guarded(tag, tag, text -> {
            for (Object item : Python.list(open ? value : List.of(guards.round("each")))) {
                text.append(OpenLists.round(
                        item, captured(body, round(loop, Unknown.single(item), guards.round("loop"), scope))));
            }
        }));
        Statement.Body otherwise = loop.otherwise();
        return Guards.end(
                otherwise == null
                        ? rounds
                        : rounds + guarded("else", "not " + tag, text -> body(otherwise, scope.inner(), text)));
    }
}
