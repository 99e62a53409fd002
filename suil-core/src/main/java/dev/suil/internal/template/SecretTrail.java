package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.secret.Masking;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.TimeLimit;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows the secrets of one declaration through its templates. What is computed from a secret is a secret too, and is
 * masked in the output once a template prints it.
 *
 * <p>The public rendering has a digest in place of each secret. If a template cannot work with that, as in {@code key |
 * b64decode}, it is rendered {@link #blindly}: whatever it computes from a digest is another digest. Not thread-safe.
 */
final class SecretTrail {

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** Shorter texts are in every output. */
    private static final int SHORTEST_MASKED = 4;

    /** The filters and methods that return one of their operands, or an item of it. */
    static final Set<String> SELECTING =
            Set.of("default", "d", "mandatory", "ternary", "get", "extract", "first", "last", "pop", "setdefault");

    /**
     * A value that is a secret or comes from one.
     *
     * @param origin where the secret is written
     * @param digest whether it comes from the digest, not from the plain text
     * @param unmasked whether the output's masks do not cover it yet
     */
    private record Mark(Origin origin, boolean digest, boolean unmasked) {
        Mark masked() {
            return new Mark(origin, digest, false);
        }
    }

    private final Function<Secret, String> reveal;
    private final Map<String, Mark> texts = new HashMap<>();

    /** The lists and mappings whose shape comes from a secret. */
    private final IdentityHashMap<Object, Mark> groups = new IdentityHashMap<>();

    /** The values of the finished parts of the terms that are being evaluated. */
    private final List<@Nullable Object> operands = new ArrayList<>();

    private int depth;
    private boolean plainText;
    private boolean blind;
    private long prints;
    private @Nullable Mark printed;
    private @Nullable Mark last;
    private @Nullable RuntimeException failure;
    private @Nullable Mark failedWith;

    SecretTrail(Function<Secret, String> reveal) {
        this.reveal = reveal;
    }

    /** Follows {@code text}, which stands for {@code secret}, and returns it. */
    String enter(Secret secret, String text) {
        boolean digest = DIGEST.matcher(text).matches();
        plainText |= !digest;
        if (!text.isEmpty()) {
            texts.put(text, new Mark(secret.origin(), digest, false));
        }
        return text;
    }

    boolean isEmpty() {
        return texts.isEmpty() && !plainText;
    }

    /** Whether a secret was decrypted. */
    boolean hasPlainText() {
        return plainText;
    }

    /** Where the secret is written that was used last. */
    @Nullable
    Origin last() {
        return last == null ? null : last.origin();
    }

    /** Where the secret is written that the last failed term worked with; null if it had none. */
    @Nullable
    Origin failedWith() {
        return failedWith == null ? null : failedWith.origin();
    }

    boolean isSecret(@Nullable Object value) {
        return mark(value) != null;
    }

    /** Whether {@code value} is a digest that may stand for anything, also for a list. */
    boolean isUnknown(@Nullable Object value) {
        Mark mark = blind && value instanceof String ? mark(value) : null;
        return mark != null && mark.digest();
    }

    /** Runs a whole rendering, whose result leaves the template. */
    <T extends @Nullable Object> T around(Supplier<T> rendering) {
        failedWith = null;
        long before = prints;
        T result = rendering.get();
        carries(result, before);
        prints(result);
        return result;
    }

    <T extends @Nullable Object> T blindly(Supplier<T> rendering) {
        blind = true;
        try {
            return around(rendering);
        } finally {
            blind = false;
        }
    }

    /** Masks the secrets in {@code value}. */
    void prints(@Nullable Object value) {
        for (String text : leaves(Collections.singletonList(value))) {
            Mark mark = texts.get(text);
            if (mark != null) {
                mask(text, mark);
                printed = mark;
                prints++;
            }
        }
    }

    private void mask(String text, Mark mark) {
        if (mark.unmasked()
                && !mark.digest()
                && text.length() >= SHORTEST_MASKED
                && reveal instanceof Masking masking) {
            masking.mask(text);
        }
    }

    /** Marks a rendered text, such as the result of a macro, if a secret was printed since {@code before}. */
    private void carries(@Nullable Object result, long before) {
        String text = text(result);
        if (prints != before && printed != null && text != null) {
            texts.putIfAbsent(text, printed.masked());
        }
    }

    /** Evaluates {@code term} with {@code rule}. */
    @Nullable
    Object evaluate(Term term, Supplier<@Nullable Object> rule) {
        int first = operands.size();
        long before = prints;
        Object result;
        depth++;
        try {
            result = rule.get();
            boolean macro = term.kind() == Term.Kind.METHOD && prints != before;
            if (term.computes() && !macro) {
                boolean selects = term.kind() == Term.Kind.ATTRIBUTE || SELECTING.contains(term.name());
                result = computed(term.name(), operands.subList(first, operands.size()), selects, result);
            } else {
                carries(result, before);
            }
        } catch (RuntimeException e) {
            // A missing name is a mistake of its own, unless it is looked up in a secret.
            boolean lookup = term.kind() == Term.Kind.ATTRIBUTE;
            boolean own = term.computes() && (lookup || !(e instanceof AttributeNotFoundException));
            result = failed(term.name(), own ? operands.subList(first, operands.size()) : List.of(), !lookup, e);
        } finally {
            operands.subList(first, operands.size()).clear();
            depth--;
        }
        Mark mark = mark(result);
        last = mark != null ? mark : last;
        if (depth > 0) {
            operands.add(result);
        }
        return result;
    }

    /** Calls a filter that another one, such as {@code map}, applies to an item. */
    @Nullable
    Object call(String name, List<@Nullable Object> given, Supplier<@Nullable Object> rule) {
        try {
            return computed(name, given, SELECTING.contains(name), rule.get());
        } catch (IllegalArgumentException e) {
            return failed(name, given, true, e);
        }
    }

    private @Nullable Object computed(
            String name, List<@Nullable Object> given, boolean selects, @Nullable Object result) {
        Mark source = source(given, !selects && result instanceof String);
        if (source == null || isAmong(result, given)) {
            return result;
        } else if (blind && source.digest()) {
            return digest(name, given, source);
        }
        Set<String> known = leaves(given);
        List<String> secrets = known.stream().filter(texts::containsKey).toList();
        if (result instanceof Map || result instanceof Collection) {
            markKeys(result, known, source);
        }
        for (String text : leaves(Collections.singletonList(result))) {
            if (!known.contains(text)) {
                boolean joined = !secrets.isEmpty() && secrets.stream().allMatch(text::contains);
                if (joined) {
                    secrets.forEach(part -> mask(part, Objects.requireNonNull(texts.get(part))));
                }
                texts.putIfAbsent(text, new Mark(source.origin(), source.digest(), !joined));
            }
        }
        if ((result instanceof Map || result instanceof Collection) && isSecret(given.get(0))) {
            groups.put(result, source);
        }
        return result;
    }

    /** The keys of a document, such as {@code port}, are in every output. No message shows them, but they get no mask. */
    private void markKeys(@Nullable Object value, Set<String> known, Mark source) {
        TimeLimit.check();
        if (value instanceof Map<?, ?> map) {
            Set<String> values = leaves(new ArrayList<>(map.values()));
            leaves(new ArrayList<>(map.keySet())).stream()
                    .filter(key -> !known.contains(key) && !values.contains(key))
                    .forEach(key -> texts.putIfAbsent(key, source.masked()));
            map.values().forEach(item -> markKeys(item, known, source));
        } else if (value instanceof Collection<?> items) {
            items.forEach(item -> markKeys(item, known, source));
        }
    }

    @SuppressWarnings("ReferenceEquality") // an exception of a part passes through each term around it
    private Object failed(String name, List<@Nullable Object> given, boolean deep, RuntimeException e) {
        if (e != failure) {
            failure = e;
            failedWith = source(given, deep);
            if (blind && failedWith != null && failedWith.digest()) {
                Object digest = digest(name, given, failedWith);
                failedWith = null;
                return digest;
            }
        }
        throw e;
    }

    /** A stand-in for a result. It changes with each of the operands. */
    private String digest(String name, List<@Nullable Object> given, Mark source) {
        List<@Nullable Object> values = new ArrayList<>(given);
        values.replaceAll(value -> value instanceof Undefined || value instanceof Builtin ? null : value);
        String digest = SecretValue.of((name + values).getBytes(StandardCharsets.UTF_8), source.origin())
                .digest();
        texts.put(digest, source);
        return digest;
    }

    /** The first secret among {@code values}, or if {@code deep} also inside them. */
    private @Nullable Mark source(List<@Nullable Object> values, boolean deep) {
        for (Object value : values) {
            Mark mark = mark(value);
            if (mark != null) {
                return mark;
            }
        }
        return deep
                ? leaves(values).stream()
                        .map(texts::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private @Nullable Mark mark(@Nullable Object value) {
        String text = text(value);
        return text != null ? texts.get(text) : groups.get(value);
    }

    @SuppressWarnings("ReferenceEquality") // an equal result can be a new secret
    private static boolean isAmong(@Nullable Object result, List<@Nullable Object> given) {
        return result != null && given.stream().anyMatch(one -> one == result);
    }

    /** The text of a string or a long number; null for any other value. */
    private static @Nullable String text(@Nullable Object given) {
        Object value = DataAttributes.plain(given);
        String text = value instanceof String || value instanceof Number ? value.toString() : "";
        return text.length() >= (value instanceof Number ? SHORTEST_MASKED : 1) ? text : null;
    }

    /** The texts in {@code values}, at any depth. */
    private static Set<String> leaves(List<@Nullable Object> values) {
        Set<String> leaves = new LinkedHashSet<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));
        List<@Nullable Object> ahead = new ArrayList<>(values);
        for (int i = 0; i < ahead.size(); i++) {
            Object value = ahead.get(i);
            String text = text(value);
            if (text != null) {
                leaves.add(text);
            } else if (value instanceof Map<?, ?> map && seen.add(map)) {
                ahead.addAll(map.keySet());
                ahead.addAll(map.values());
            } else if (value instanceof Collection<?> items && seen.add(items)) {
                ahead.addAll(items);
            }
        }
        return leaves;
    }
}
