package dev.suil.internal.binding;

import dev.suil.SuilException;
import dev.suil.TypeOf;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.PlainValues;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts data to Java objects: a module's configuration, and the fields of a resource. It supports records, lists,
 * sets, maps, {@link Optional}, strings, numbers, booleans, enums, {@link dev.suil.resource.Mode}, {@link Command},
 * {@link Bytes}, a {@link Value} with its location, and all other types that Jackson can convert. It is strict: it
 * reports every key without a record component and every value of the wrong type.
 *
 * <p>A missing value or null becomes null, an empty list, set or map, or false. A primitive number is required.
 */
public final class Binder {
    /** Matches text that is not a program name, such as {@code -f /tmp/x}. A program path may contain spaces. */
    private static final Pattern SHELL_LINE = Pattern.compile("^[^/\\s]+\\s|\\s(-[a-z]+|[!=]?=)\\s");

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,18}");

    private final String module;
    private final Function<Secret, String> reveal;
    private final boolean confidential;
    private final Problems problems;
    private final boolean rendered;
    private final Scalars scalars = new Scalars();
    private boolean forProgram;
    private @Nullable Revealer revealer;
    private boolean hasRevealed;

    /**
     * A binder for one configuration.
     *
     * @param module the module's name, used as the first path segment
     * @param reveal returns the string to use for a secret
     * @param confidential whether that string is the plain text; if so, messages from other code are not shown
     * @param problems receives the problems
     */
    public Binder(String module, Function<Secret, String> reveal, boolean confidential, Problems problems) {
        this(module, reveal, confidential, problems, false);
    }

    private Binder(
            String module, Function<Secret, String> reveal, boolean confidential, Problems problems, boolean rendered) {
        this.module = module;
        this.reveal = reveal;
        this.confidential = confidential;
        this.problems = problems;
        this.rendered = rendered;
    }

    /**
     * A binder for the fields of a resource. They come from templates, so all values are strings: an empty string
     * counts as missing, except in a map, and one string can be a list.
     */
    public static Binder ofFields(boolean confidential, Problems problems) {
        return new Binder("", Secret::digest, confidential, problems, true);
    }

    /**
     * A binder for a program.
     *
     * @param revealer gives the plain text of secrets; if it is null, a secret binds only as a {@link Secret}
     */
    public static Binder ofProgram(Problems problems, @Nullable Revealer revealer) {
        Binder binder = new Binder("", Secret::publicForm, false, problems);
        binder.forProgram = true;
        binder.revealer = revealer;
        return binder;
    }

    /** Converts {@code configuration} to a {@code type}; empty if there are problems. */
    public <C> Optional<C> bind(Mapping configuration, Class<C> type) {
        return bind(configuration, KeyPath.of(module), type);
    }

    /** Converts the value at {@code path} to a {@code type}; empty if it is empty or there are problems. */
    public <C> Optional<C> bind(Value value, KeyPath path, Class<C> type) {
        return bound(value, path, type).map(Binder::cast);
    }

    public <C> Optional<C> bind(Value value, KeyPath path, TypeOf<C> type) {
        return bound(value, path, type.type()).map(Binder::cast);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
    }) // the value for a primitive type has its wrapper type
    private static <C> C cast(Object bound) {
        return (C) bound;
    }

    private Optional<Object> bound(Value value, KeyPath path, Type type) {
        int before = problems.list().size();
        Object bound = value(value, type, path, value.origin());
        return problems.list().size() > before ? Optional.empty() : Optional.ofNullable(bound);
    }

    /** Converts a value. A null result can also mean that a problem was reported. */
    public @Nullable Object value(@Nullable Value written, Type type, KeyPath path, Origin place) {
        Class<?> raw = raw(type);
        Value value = written == null || !rendered ? written : shaped(written, raw);
        if (value == null || (value instanceof Scalar scalar && scalar.isNull())) {
            return absent(raw, path, place);
        } else if (raw == Optional.class) {
            Type wanted = argument(type, 0);
            return isLeftEmpty(value, raw(wanted))
                    ? Optional.empty()
                    : Optional.ofNullable(value(value, wanted, path, place));
        } else if (raw == Command.class) {
            return command(value, path);
        } else if (Value.class.isAssignableFrom(raw)) {
            return raw.isInstance(value)
                    ? value
                    : wrong(value, path, raw, "a " + raw.getSimpleName().toLowerCase(Locale.ROOT));
        } else if (forProgram && (raw == Object.class ? UnknownFact.isIn(value) : UnknownFact.is(value))) {
            problems.add(Problem.of(ProblemCode.LOOKUP_UNKNOWN, value.origin(), Messages.text("Rendered.lookupUnknown"))
                    .withPath(path));
            return null;
        } else if (raw == Object.class && keepsSecrets() && !(value instanceof Scalar)) {
            return value instanceof Mapping mapping
                    ? map(mapping, type, path)
                    : value instanceof Sequence sequence ? list(sequence, type, path) : value;
        } else if (raw == Object.class) {
            return PlainValues.of(value, secret -> plain(secret, path));
        } else if (raw.isRecord() && !scalars.takes(raw)) {
            return value instanceof Mapping mapping
                    ? new RecordBinding(this, type, mapping, path).bind()
                    : wrong(value, path, raw, Messages.text("Kinds.mapping"));
        } else if (raw == Map.class) {
            return value instanceof Mapping mapping
                    ? map(mapping, type, path)
                    : wrong(value, path, raw, Messages.text("Kinds.mapping"));
        } else if (raw == List.class || raw == Set.class || raw == Collection.class) {
            return value instanceof Sequence sequence
                    ? list(sequence, type, path)
                    : wrong(value, path, raw, Messages.text("Kinds.list"));
        } else if (scalars.takes(raw)) {
            return scalar(value, raw, path);
        }
        return other(value, type, path);
    }

    private @Nullable Object other(Value value, Type type, KeyPath path) {
        Class<?> raw = raw(type);
        int before = found();
        ParsedText known = ParsedText.TYPES.get(raw);
        String text = known == null
                ? null
                : value instanceof Secret secret
                        ? plain(secret, path)
                        : value instanceof Scalar scalar ? scalar.text() : null;
        Optional<Object> bound = known == null || text == null ? Optional.empty() : known.parse(text);
        try {
            if (bound.isEmpty() && found() == before) {
                Object plain = PlainValues.of(value, secret -> plain(secret, path));
                bound = found() == before ? BeanBinding.bind(plain, type, value, path, problems) : bound;
            }
        } catch (NoClassDefFoundError e) {
            if (known == null) {
                problem(value.origin(), path, Messages.text("Binder.needsJackson", raw.getSimpleName()));
            }
        }
        if (found() > before) {
            return null;
        } else if (bound.isEmpty() && known != null && value instanceof Scalar && !rendered) {
            problem(value.origin(), path, Messages.text("Binder.suchAs", raw.getSimpleName(), known.example()));
            return null;
        }
        return bound.orElseGet(() -> wrong(value, path, raw, Messages.text("Binder.valid", raw.getSimpleName())));
    }

    /** Whether a secret must not become a string, because a program would take its digest for its value. */
    private boolean keepsSecrets() {
        return forProgram && revealer == null;
    }

    /** The string for a secret; empty, with a problem, if it cannot be revealed. */
    private String plain(Secret secret, KeyPath path) {
        if (keepsSecrets()) {
            problems.add(Problem.of(ProblemCode.MODULE_CONFIG, secret.origin(), Messages.text("Binder.unrevealed"))
                    .withPath(path)
                    .withHint(Messages.text("Binder.unrevealedHint")));
            return "";
        } else if (revealer == null) {
            return reveal.apply(secret);
        }
        hasRevealed = true;
        try {
            return revealer.forProgram(secret);
        } catch (SuilException e) {
            e.problems().forEach(problem -> problems.add(problem.withPath(path)));
            return "";
        }
    }

    /** Whether a template left a list or a mapping empty. An explicit empty list counts as a value. */
    private boolean isLeftEmpty(Value value, Class<?> raw) {
        return rendered
                && value instanceof Scalar scalar
                && scalar.text().isEmpty()
                && (raw == Map.class || Collection.class.isAssignableFrom(raw));
    }

    private @Nullable Object absent(Class<?> raw, KeyPath path, Origin place) {
        if (raw == Optional.class) {
            return Optional.empty();
        } else if (raw == List.class || raw == Collection.class) {
            return List.of();
        } else if (raw == Set.class) {
            return Set.of();
        } else if (raw == Map.class) {
            return Map.of();
        } else if (raw == boolean.class) {
            return false;
        } else if (raw.isPrimitive()) {
            problem(
                    place,
                    path,
                    Messages.text(
                            "Binder.missing",
                            path.segments().get(path.segments().size() - 1)));
        }
        return null;
    }

    private @Nullable Object command(Value value, KeyPath path) {
        List<Value> parts = value instanceof Sequence sequence ? sequence.items() : List.of(value);
        List<String> words = new ArrayList<>();
        for (Value part : parts) {
            if (scalar(part, String.class, path) instanceof String word) {
                words.add(word);
            }
        }
        if (words.size() < parts.size()) {
            return null;
        } else if (value instanceof Sequence
                && words.size() == 1
                && SHELL_LINE.matcher(words.get(0)).find()) {
            problems.add(Problem.of(ProblemCode.MODULE_RESOURCE, value.origin(), Messages.text("Binder.shellBrackets"))
                    .withPath(path)
                    .withHint(Messages.text("Binder.quoteBrackets")));
            return null;
        }
        return words.stream().allMatch(String::isBlank)
                ? wrong(value, path, Command.class, Messages.text("Binder.command"))
                : new Command(words, !(value instanceof Sequence));
    }

    private Object list(Sequence sequence, Type type, KeyPath path) {
        Type items = argument(type, 0);
        List<@Nullable Object> list = new ArrayList<>();
        for (Value item : sequence.items()) {
            Object one = value(item, items, path, item.origin());
            if (one != null || !rendered) {
                list.add(one);
            }
        }
        return raw(type) == Set.class
                ? Collections.unmodifiableSet(new LinkedHashSet<>(list))
                : Collections.unmodifiableList(list);
    }

    private Object map(Mapping mapping, Type type, KeyPath path) {
        Type values = argument(type, 1);
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < mapping.entries().size(); i++) {
            String key = mapping.entries().key(i);
            Value value = mapping.entries().value(i);
            Object one = value(value, values, path.child(key), value.origin());
            map.put(key, one == null && rendered && values == String.class ? "" : one);
        }
        return Collections.unmodifiableMap(map);
    }

    private @Nullable Object scalar(Value value, Class<?> raw, KeyPath path) {
        Object bound = null;
        if (value instanceof Scalar scalar) {
            bound = scalars.read(scalar, raw);
        } else if (value instanceof Secret secret && (raw == String.class || forProgram)) {
            int before = found();
            String text = plain(secret, path);
            if (found() > before) {
                return null;
            }
            bound = raw == String.class ? text : scalars.readText(text, raw);
        }
        if (bound == null && !rendered && value instanceof Scalar scalar && scalars.isOfKind(scalar, raw)) {
            problems.add(Problem.of(
                            ProblemCode.MODULE_CONFIG,
                            value.origin(),
                            Messages.text("Binder.expected", scalars.wanted(raw)))
                    .withPath(path)
                    .withHint(Suggest.didYouMean(scalar.text(), scalars.words(raw))
                            .orElse(null)));
            return null;
        }
        return bound != null ? bound : wrong(value, path, raw, scalars.wanted(raw));
    }

    private @Nullable Object wrong(Value value, KeyPath path, Class<?> type, String wanted) {
        if (rendered) {
            problems.add(notRendered(value, path, type, confidential));
        } else if (value instanceof Secret && revealer != null) {
            problem(value.origin(), path, Messages.text("Binder.wrongSecret", wanted));
        } else {
            problem(value.origin(), path, Messages.text("Binder.wrongType", wanted, Kinds.one(value)));
        }
        return null;
    }

    void problem(Origin place, KeyPath path, String message) {
        problems.add(Problem.of(ProblemCode.MODULE_CONFIG, place, message).withPath(path));
    }

    void problem(Problem problem) {
        problems.add(problem);
    }

    int found() {
        return problems.list().size();
    }

    boolean confidential() {
        return confidential || hasRevealed;
    }

    static Class<?> raw(Type type) {
        if (type instanceof Class<?> raw) {
            return raw;
        } else if (type instanceof ParameterizedType parameterized) {
            return (Class<?>) parameterized.getRawType();
        } else if (type instanceof WildcardType wildcard) {
            return raw(wildcard.getUpperBounds()[0]);
        }
        return Object.class;
    }

    static Type argument(Type type, int position) {
        return type instanceof ParameterizedType parameterized
                ? parameterized.getActualTypeArguments()[position]
                : Object.class;
    }

    /** Converts {@code value}, a string or a list of strings, to the form that YAML data has for {@code type}. */
    private static Value shaped(Value value, Class<?> type) {
        if (type == List.class || type == Set.class || type == Collection.class) {
            return value instanceof Scalar ? new Sequence(List.of(value), value.origin()) : value;
        } else if (type == Map.class) {
            return variables(value);
        } else if (value instanceof Scalar scalar && new Scalars().takes(type) && type != Bytes.class) {
            Scalar.Type looksLike = scalar.text().isEmpty()
                    ? Scalar.Type.NULL
                    : WHOLE_NUMBER.matcher(scalar.text()).matches() ? Scalar.Type.INTEGER : Scalar.Type.TEXT;
            return new Scalar(looksLike, scalar.text(), scalar.origin());
        }
        return value;
    }

    /** Converts {@code NAME=value} lines to a mapping. Any other value is returned unchanged. */
    private static Value variables(Value value) {
        Map<String, Value> variables = new LinkedHashMap<>();
        for (Value line : value instanceof Sequence sequence ? sequence.items() : List.of(value)) {
            int equals = line instanceof Scalar scalar ? scalar.text().indexOf('=') : -1;
            if (equals < 0) {
                return value;
            }
            String text = ((Scalar) line).text();
            variables.put(text.substring(0, equals), Scalar.text(text.substring(equals + 1), line.origin()));
        }
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>(variables.size());
        variables.forEach((name, one) -> entries.add(name, one.origin(), one));
        return new Mapping(entries.build(), value.origin());
    }

    /** Creates the problem for a value that a field of the given {@code type} does not accept. */
    private static Problem notRendered(Value value, KeyPath path, Class<?> type, boolean confidential) {
        String field = path.segments().get(path.segments().size() - 1);
        String not = value instanceof Scalar scalar && !confidential
                ? Messages.text("Binder.actualValue", scalar.text())
                : "";
        return Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        value.origin(),
                        Messages.text("Binder.takes", field, taken(value, type), not))
                .withPath(path);
    }

    private static String taken(Value value, Class<?> type) {
        if (type == Command.class) {
            return Messages.text("Binder.command");
        } else if (type == Map.class) {
            return Messages.text("Binder.namedValues");
        } else if (value instanceof Sequence) {
            return Messages.text("Binder.singleValue");
        }
        return type == Long.class || type == long.class
                ? Messages.text("Binder.wholeNumber")
                : new Scalars().wanted(type);
    }
}
