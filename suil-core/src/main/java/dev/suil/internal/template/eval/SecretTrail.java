package dev.suil.internal.template.eval;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.secret.Masking;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Undefined;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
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
public final class SecretTrail {

    static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** Shorter texts are in every output. */
    private static final int SHORTEST_MASKED = 4;

    /** The filters and methods that return one of their operands, or an item of it. */
    private static final Set<String> SELECTING =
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

    /** The plain texts of the secrets that are words for false. */
    private final Set<String> falseWords = new HashSet<>(0);

    private boolean plainText;
    private boolean blind;
    private long prints;
    private @Nullable Mark printed;
    private @Nullable Mark last;
    private @Nullable RuntimeException failure;
    private @Nullable Mark failedWith;

    public SecretTrail(Function<Secret, String> reveal) {
        this.reveal = reveal;
    }

    /** Follows {@code text}, which stands for {@code secret}, and returns it. */
    public String enter(Secret secret, String text) {
        if (Boolean.FALSE.equals(Truth.ofWord(text))) {
            falseWords.add(text);
        }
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
    public boolean hasPlainText() {
        return plainText;
    }

    /** Where the secret is written that was used last. */
    public @Nullable Origin last() {
        return last == null ? null : last.origin();
    }

    /** Where the secret is written that the last failed term worked with; null if it had none. */
    public @Nullable Origin failedWith() {
        return failedWith == null ? null : failedWith.origin();
    }

    public boolean isSecret(@Nullable Object value) {
        return mark(value) != null;
    }

    /** Whether {@code value} comes from the digest of a secret, and not from its plain text. */
    boolean isDigest(@Nullable Object value) {
        Mark mark = mark(value);
        return mark != null && mark.digest();
    }

    /** Refuses to test a secret such as {@code DEBUG=false} of the environment. As a text, it would be true. */
    void checkTested(String text) {
        if (falseWords.contains(text)) {
            throw new IllegalArgumentException(Messages.text("SecretTrail.falseWord"));
        }
    }

    /** How often a secret was printed so far. */
    long prints() {
        return prints;
    }

    /** Whether {@code value} is a digest that may stand for anything, also for a list. */
    boolean isUnknown(@Nullable Object value) {
        return blind && value instanceof String && isDigest(value);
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

    /** Computes {@code term} from its operands with {@code rule}. */
    @Nullable
    Object apply(Term term, List<@Nullable Object> operands, Supplier<@Nullable Object> rule) {
        long before = prints;
        boolean lookup = term.kind() == Term.Kind.ATTRIBUTE;
        try {
            Object result = rule.get();
            boolean printingMacro = term.kind() == Term.Kind.METHOD && prints != before;
            return term.computes() && !printingMacro
                    ? computed(term.name(), operands, lookup || SELECTING.contains(term.name()), result)
                    : result;
        } catch (MistakeException e) {
            // A missing name is a mistake of its own, unless it is looked up in a secret.
            boolean own = term.computes() && (lookup || !(e instanceof MissingValueException));
            return failed(term.name(), own ? operands : List.of(), !lookup, e);
        }
    }

    /**
     * Notes the value of any term.
     *
     * @param before the number of {@link #prints} when it began
     */
    void finished(Term term, @Nullable Object result, long before) {
        if (!term.computes() || term.kind() == Term.Kind.METHOD) {
            carries(result, before);
        }
        Mark mark = mark(result);
        last = mark != null ? mark : last;
    }

    /** Calls a filter that another one, such as {@code map}, applies to an item. */
    @Nullable
    Object call(String name, List<@Nullable Object> given, Supplier<@Nullable Object> rule) {
        if (isEmpty()) {
            return rule.get();
        }
        try {
            return computed(name, given, SELECTING.contains(name), rule.get());
        } catch (IllegalArgumentException e) {
            return failed(name, given, true, e);
        }
    }

    private @Nullable Object computed(
            String name, List<@Nullable Object> given, boolean selects, @Nullable Object result) {
        Mark source = source(given, !selects && result instanceof CharSequence);
        if (source == null || isAmong(result, given)) {
            return result;
        } else if (blind && source.digest()) {
            return digest(name, given, source);
        }
        Set<String> known = leaves(given);
        List<String> secrets = known.stream().filter(texts::containsKey).toList();
        if (result instanceof Map || result instanceof Collection) {
            Sizes.checkContent(result);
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
        Sizes.checkContent(given);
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
        Object value = MarkedText.unmarked(given);
        String text = value instanceof CharSequence || value instanceof Number ? value.toString() : "";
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
