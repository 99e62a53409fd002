package dev.suil.internal.types.facts;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A source whose script answers one key after the other, in their order, and prints nothing else. */
public abstract class PerKeySource<K, V> extends BuiltInSource<K, V> {

    private final Charset charset;

    /** For an answer whose bytes must be preserved: each byte becomes the character with the same number. */
    protected PerKeySource(String name) {
        this(name, StandardCharsets.ISO_8859_1);
    }

    protected PerKeySource(String name, Charset charset) {
        super(name);
        this.charset = charset;
    }

    /** Reads the lines that answer {@code key}. */
    protected abstract V read(AnswerReader answer, K key);

    @Override
    public final Map<K, V> parse(byte[] output, List<K> keys) {
        AnswerReader answer = new AnswerReader(name(), output, charset);
        Map<K, V> values = byKey(keys, key -> read(answer, key));
        answer.end();
        return values;
    }
}
