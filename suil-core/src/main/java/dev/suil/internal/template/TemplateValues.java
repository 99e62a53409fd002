package dev.suil.internal.template;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Unknown;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts data to the values of templates. Unlike {@link PlainValues}, they keep what a text means. */
public final class TemplateValues {

    private final Function<Secret, String> reveal;
    private final boolean withUnknowns;

    /**
     * @param reveal returns the string to use for a secret
     * @param withUnknowns whether the lookup of a fact that is not saved gives an {@link Unknown}, and not only its text
     */
    public TemplateValues(Function<Secret, String> reveal, boolean withUnknowns) {
        this.reveal = reveal;
        this.withUnknowns = withUnknowns;
    }

    public @Nullable Object of(Value value) {
        if (value instanceof Mapping mapping) {
            return of(mapping);
        } else if (value instanceof Sequence sequence) {
            List<@Nullable Object> list = new ArrayList<>(sequence.items().size());
            sequence.items().forEach(item -> list.add(item(of(item))));
            return Collections.unmodifiableList(list);
        } else if (value instanceof Scalar scalar && withUnknowns && UnknownFact.is(scalar)) {
            return Unknown.replacing(scalar.text(), UnknownFact.PART, part -> Unknown.block(part.group(1)));
        } else if (value instanceof Scalar scalar && scalar.word()) {
            return new MarkedText.Word(scalar.text(), Truth.ofText(scalar.text()), true);
        }
        return PlainValues.of(value, reveal);
    }

    public Map<String, @Nullable Object> of(Mapping mapping) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < mapping.entries().size(); i++) {
            map.put(mapping.entries().key(i), of(mapping.entries().value(i)));
        }
        return Collections.unmodifiableMap(map);
    }

    /** A value as an item of a list, where an unknown stands for any number of items. */
    public static @Nullable Object item(@Nullable Object value) {
        return value instanceof Unknown unknown ? unknown.asGap() : value;
    }

    /** The variable {@code node}. */
    public static Map<String, Object> node(String name, String role, Map<String, String> labels) {
        Map<String, Object> values = new LinkedHashMap<>(LabelMap.written(labels));
        values.replaceAll((label, value) -> value instanceof List<?> all
                ? all.stream().map(one -> label(one.toString(), false)).toList()
                : label(value.toString(), LabelMap.isSwitch(labels, label)));
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("name", name);
        node.put("role", role);
        node.put("labels", Collections.unmodifiableMap(values));
        return node;
    }

    private static Object label(String text, boolean isSwitch) {
        if (isSwitch) {
            return new MarkedText.Word(text, Truth.ofText(text), BareWords.is(text));
        }
        boolean decimal =
                !text.isEmpty() && text.length() < 20 && text.charAt(0) <= '9' && text.matches("-?\\d+(\\.\\d+)?");
        return decimal ? new MarkedText.NumberLabel(text, new BigDecimal(text)) : text;
    }

    /** The variable {@code os}. */
    public static Map<String, Object> os(Map<String, String> facts) {
        Map<String, Object> os = new LinkedHashMap<>(facts);
        os.computeIfPresent("release", (key, text) -> "".equals(text) ? text : new MarkedText.Release(text.toString()));
        return os;
    }
}
