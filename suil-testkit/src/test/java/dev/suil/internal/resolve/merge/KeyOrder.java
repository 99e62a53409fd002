package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A reference model of key order, independent of the merge code. It tracks what each layer contributes to each key,
 * lowest layer first. A deleted key loses its position, and a replaced key keeps it.
 */
final class KeyOrder {

    private KeyOrder() {}

    /** Returns an outline of the expected keys, at the top level and in every mapping under an {@code m} key. */
    static String expected(List<? extends Entries<? extends Written>> layers) {
        Map<String, List<Written>> contributions = new LinkedHashMap<>();
        for (Entries<? extends Written> layer : layers) {
            for (int i = 0; i < layer.size(); i++) {
                Written value = layer.value(i);
                if (value instanceof Tagged tagged && tagged.tag() == Tag.DELETE) {
                    contributions.remove(layer.key(i));
                    continue;
                }
                List<Written> below = contributions.computeIfAbsent(layer.key(i), key -> new ArrayList<>());
                if (value instanceof Tagged tagged && tagged.tag() == Tag.REPLACE) {
                    below.clear();
                    value = tagged.value();
                }
                if (Contents.entries(value) != null) {
                    below.add(value);
                }
            }
        }
        StringBuilder outline = new StringBuilder();
        contributions.forEach((key, values) -> {
            outline.append(key);
            if (key.startsWith("m")) {
                List<Entries<? extends Written>> mappings = new ArrayList<>();
                values.forEach(value -> mappings.add(entries(value)));
                outline.append('{').append(expected(mappings)).append('}');
            }
            outline.append(' ');
        });
        return outline.toString();
    }

    /** Returns an outline of the actual keys, in the same format. */
    static String of(Entries<? extends Written> merged) {
        StringBuilder outline = new StringBuilder();
        for (int i = 0; i < merged.size(); i++) {
            String key = merged.key(i);
            outline.append(key);
            if (key.startsWith("m")) {
                outline.append('{').append(of(entries(merged.value(i)))).append('}');
            }
            outline.append(' ');
        }
        return outline.toString();
    }

    private static Entries<? extends Written> entries(Written value) {
        Entries<? extends Written> entries = Contents.entries(value);
        return entries == null ? Entries.<Mapping>empty() : entries;
    }
}
