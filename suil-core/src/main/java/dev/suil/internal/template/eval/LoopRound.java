package dev.suil.internal.template.eval;

import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The variable {@code loop}. */
final class LoopRound extends AbstractMap<String, @Nullable Object> {

    private static final List<String> KEYS = List.of(
            "index", "index0", "first", "last", "length", "revindex", "revindex0", "previtem", "nextitem", "cycle");

    private final List<@Nullable Object> items;
    private final long position;

    LoopRound(List<@Nullable Object> items, int position) {
        this.items = items;
        this.position = position;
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
            case "index" -> position + 1;
            case "index0" -> position;
            case "first" -> position == 0;
            case "last" -> left == 0;
            case "length" -> (long) items.size();
            case "revindex" -> left + 1;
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
