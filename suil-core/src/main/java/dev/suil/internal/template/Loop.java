package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import io.pebbletemplates.pebble.utils.Pair;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * <code>{% for target in items if filter %}body{% else %}otherwise{% endfor %}</code>
 *
 * @param jinja whether it has Jinja's meaning: a mapping gives its keys, counting starts at 1, and each round has its
 *     own variables
 */
record Loop(
        AssignedNames target,
        Expression<?> items,
        @Nullable Expression<?> filter,
        BodyNode body,
        @Nullable BodyNode otherwise,
        boolean jinja,
        int line)
        implements RenderableNode {

    private static final String WHAT = Messages.text("Language.loop");

    @Override
    public void render(PebbleTemplateImpl self, Writer writer, EvaluationContextImpl context) throws IOException {
        Object value = Rendering.looping(() -> items.evaluate(self, context));
        if (value == null && !jinja) {
            return;
        }
        if (Rendering.guards() != null && (Unknown.is(value) || OpenLists.is(value))) {
            writer.write(unknown(value, self, context));
            return;
        }
        ScopeChain scopes = context.getScopeChain();
        BiConsumer<String, @Nullable Object> variables = scopes::put;
        scopes.pushScope();
        try {
            List<@Nullable Object> all = list(value);
            if (filter != null) {
                List<@Nullable Object> undecided = new ArrayList<>();
                all.removeIf(item -> {
                    target.assign(item, variables);
                    Object kept = filter.evaluate(self, context);
                    if (Unknown.is(kept)) {
                        undecided.add(kept);
                        return false;
                    }
                    return !Boolean.TRUE.equals(kept);
                });
                if (!undecided.isEmpty()) {
                    scopes.popScope();
                    writer.write(unknown(all, self, context));
                    return;
                }
            }
            for (int i = 0; i < all.size(); i++) {
                RenderLimit.count(context, WHAT, line, self.getName());
                if (jinja) {
                    scopes.popScope();
                    scopes.pushScope();
                }
                scopes.put("loop", new Round(all, i, jinja ? 1 : 0));
                target.assign(all.get(i), variables);
                body.render(self, writer, context);
            }
            scopes.popScope();
            if (all.isEmpty() && otherwise != null) {
                (jinja ? Statement.scoped(Map.of(), otherwise, line) : otherwise).render(self, writer, context);
            }
        } catch (IllegalArgumentException e) {
            throw MistakeException.of(e, "'for': ", line, self.getName());
        }
    }

    /** The loop with one round for all that a host has, or with one for each item and gap of an open list. */
    private String unknown(@Nullable Object value, PebbleTemplateImpl self, EvaluationContextImpl context) {
        Guards guards = Objects.requireNonNull(Rendering.guards());
        boolean open = OpenLists.is(value);
        String tag = open ? Guards.EACH : "for each of " + Unknown.written(Unknown.of(Unknown.written(value)));
        RenderableNode round = filter == null ? body : new Branches(line, List.of(new Pair<>(filter, body)), null);
        String text = guards.rounds(
                tag,
                (same, writer, inner) -> {
                    for (Object item : list(open ? value : List.of(guards.round("each")))) {
                        RenderLimit.count(inner, WHAT, line, self.getName());
                        ScopeChain scopes = inner.getScopeChain();
                        scopes.pushScope();
                        scopes.put("loop", guards.round("loop"));
                        target.assign(OpenLists.single(item), scopes::put);
                        StringWriter own = new StringWriter();
                        round.render(same, own, inner);
                        scopes.popScope();
                        writer.write(OpenLists.round(item, own.toString()));
                    }
                },
                self,
                context);
        return Guards.end(
                otherwise == null
                        ? text
                        : text + guards.branch("else", "not " + tag, otherwise::render, self, context));
    }

    private List<@Nullable Object> list(@Nullable Object value) {
        if (Rendering.isUnknown(value)) {
            return Python.list(Collections.singletonList(value));
        } else if (!jinja && value instanceof String) {
            throw new IllegalArgumentException(Messages.text("Filters.expectedList", Python.kind(value)));
        }
        return Python.list(!jinja && value instanceof Map<?, ?> map ? map.entrySet() : value);
    }

    @Override
    public void accept(NodeVisitor visitor) {
        body.accept(visitor);
        if (otherwise != null) {
            otherwise.accept(visitor);
        }
    }

    /** The variable {@code loop}. */
    private static final class Round extends AbstractMap<String, @Nullable Object> {

        private static final List<String> KEYS = List.of(
                "index", "index0", "first", "last", "length", "revindex", "revindex0", "previtem", "nextitem", "cycle");

        private final List<@Nullable Object> items;
        private final long position;
        private final int base;

        Round(List<@Nullable Object> items, int position, int base) {
            this.items = items;
            this.position = position;
            this.base = base;
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return key != null
                    && KEYS.contains(key)
                    && !(key.equals("previtem") && position == 0)
                    && !(key.equals("nextitem") && position == items.size() - 1);
        }

        @Override
        public @Nullable Object get(@Nullable Object key) {
            long left = items.size() - position - 1;
            return switch (containsKey(key) ? String.valueOf(key) : "") {
                case "index" -> position + base;
                case "index0" -> position;
                case "first" -> position == 0;
                case "last" -> left == 0;
                case "length" -> (long) items.size();
                case "revindex" -> left + base;
                case "revindex0" -> left;
                case "previtem" -> items.get((int) position - 1);
                case "nextitem" -> items.get((int) position + 1);
                case "cycle" ->
                    new Builtin(
                            List.of("*"),
                            (x, args) -> Python.item(
                                    args.positional(),
                                    position % Math.max(1, args.positional().size()),
                                    null));
                default -> null;
            };
        }

        @Override
        public Set<Entry<String, @Nullable Object>> entrySet() {
            Map<String, @Nullable Object> all = new LinkedHashMap<>();
            KEYS.stream().filter(this::containsKey).forEach(key -> all.put(key, get(key)));
            return all.entrySet();
        }
    }
}
