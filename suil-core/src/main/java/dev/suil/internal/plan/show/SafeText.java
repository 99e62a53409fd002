package dev.suil.internal.plan.show;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.risk.PrivateFacts;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.ResourceId;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes text from a node safe to show and record. It redacts secrets from the moment they are decrypted, masks
 * unencrypted passwords, and neutralizes sequences that could control a terminal or a CI system. All rows, events and
 * records pass through {@link #all}, so the code that creates them needs no checks.
 */
public final class SafeText {

    /** Fields that hold workspace names or suil keywords. They are preserved even if they match a password. */
    private static final Set<String> WORDS = Set.of(
            "node", "module", "phase", "role", "place", "when", "outcome", "result", "time", "by", "machine", "commit",
            "type");

    /** A shorter line, such as {@code fi}, is also a part of other words. */
    private static final int SHORTEST_LINE = 6;

    private final Map<String, Bytes> privateFiles = new ConcurrentHashMap<>();
    private final List<Revealer> revealers;
    private final @Nullable String sudoPassword;
    private volatile Map<String, String> replacements;

    private int known = -1;
    private Redactor redactor = Redactor.none();

    /** @param sudoPassword an additional password to redact; null for none */
    public SafeText(List<Revealer> revealers, @Nullable String sudoPassword) {
        this(revealers, sudoPassword, Map.of());
    }

    private SafeText(List<Revealer> revealers, @Nullable String sudoPassword, Map<String, String> replacements) {
        this.revealers = List.copyOf(revealers);
        this.sudoPassword = sudoPassword;
        this.replacements = replacements;
    }

    /** Returns a copy that also masks the unencrypted passwords of {@code data} wherever they appear, except within a path. */
    public SafeText withPasswordsOf(Value data) {
        Map<String, String> all = new LinkedHashMap<>(replacements);
        PlainSecretMask.valuesIn(data).forEach(password -> all.put(password, PlainSecretMask.MARK));
        return new SafeText(revealers, sudoPassword, all);
    }

    /** From now on, shows these values by the names of their facts. */
    public synchronized void maskFacts(List<PrivateFacts.Value> values) {
        Map<String, String> all = new LinkedHashMap<>(replacements);
        values.forEach(value -> all.put(value.text(), value.shown()));
        replacements = all;
    }

    /** From now on, masks the unencrypted passwords in the names of these resources, such as that of a line. */
    public void maskNames(List<Desired> desired) {
        maskNames(desired.stream()
                .flatMap(module -> module.resources().stream())
                .map(item -> item.id().name()));
    }

    /** Like {@link #maskNames(List)}, for names that start with their type. */
    public void maskIds(Stream<String> ids) {
        maskNames(ids.map(id -> id.substring(id.indexOf(' ') + 1)));
    }

    private synchronized void maskNames(Stream<String> names) {
        Map<String, String> all = new LinkedHashMap<>();
        names.forEach(name -> {
            String masked = PlainSecretMask.ofName(name);
            if (!masked.equals(name)) {
                all.put(redactor().redact(name), redactor().redact(masked));
            }
        });
        all.putAll(replacements);
        replacements = all;
    }

    /** Returns a sanitized copy of {@code text}. */
    public String of(String text) {
        return TerminalSanitizer.of(replaced(redactor().redact(text)));
    }

    private String replaced(String text) {
        String safe = text;
        for (Map.Entry<String, String> one : replacements.entrySet()) {
            safe = PlainSecretMask.outsidePaths(safe, one.getKey(), one.getValue());
        }
        return safe;
    }

    /** Sanitizes command output, even if it is truncated in the middle of a secret. */
    public String ofOutput(String output) {
        return TerminalSanitizer.of(replaced(redactor().redactCut(output)));
    }

    /** From now on, {@link #ofFailure} hides the lines of these files. */
    public void hideInFailures(Map<String, Bytes> files) {
        files.forEach(privateFiles::putIfAbsent);
    }

    /** Like {@link #ofOutput}, for a program that has failed. It may quote a private file that suil has edited. */
    public String ofFailure(String output) {
        List<String> quoted = privateFiles.values().stream()
                .flatMap(content -> new String(content.toArray(), StandardCharsets.UTF_8).lines())
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST_LINE && output.contains(line))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        // Secrets go first, because a line can be a part of one.
        String safe = ofOutput(output);
        for (String line : quoted) {
            safe = safe.replace(of(line), Messages.text("SafeText.privateLine"));
        }
        return safe;
    }

    /** Returns a sanitized copy of {@code text}, or null if {@code text} is null. */
    @Nullable
    public String ofNullable(@Nullable String text) {
        return text == null ? null : of(text);
    }

    /** Sanitizes every string in {@code value}, which may be a string, a public record, or a list or map of these. */
    @SuppressWarnings("unchecked") // the result has the same type as the argument
    public <T> T all(T value) {
        if (value instanceof String text) {
            return (T) of(text);
        } else if (value instanceof ResourceId id) {
            return (T) new ResourceId(id.type(), name(id.name()));
        } else if (value instanceof Optional<?> present) {
            return (T) present.map(this::all);
        } else if (value instanceof Throwable cause) {
            return (T) Objects.requireNonNull(
                    OwnCode.masked(cause, text -> redactor().redact(text)));
        } else if (value instanceof Problem problem) {
            return (T) problem.withMessage(of(problem.message()))
                    .withHint(ofNullable(problem.hint()))
                    .withPath(problem.path() == null ? null : all(problem.path()))
                    .withCause(problem.cause().map(this::all).orElse(null));
        } else if (value instanceof Record record && !(value instanceof Origin)) {
            return (T) ofRecord(record);
        } else if (value instanceof List<?> list) {
            return list.isEmpty()
                    ? (T) List.of()
                    : (T) list.stream().map(this::all).toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> safe = new LinkedHashMap<>();
            map.forEach((key, item) -> safe.put(key instanceof String text ? key(text) : key, all(item)));
            return (T) safe;
        }
        return value;
    }

    /** Redacts the strings in plain data, which keeps its other characters. It is for a cache, not for people. */
    public <T extends @Nullable Object> T withoutSecrets(T value) {
        return masked(value, text -> redactor().redact(text), UnaryOperator.identity());
    }

    /** Like {@link #withoutSecrets}, and also masks unencrypted passwords, in the keys too. */
    public <T extends @Nullable Object> T withoutPasswords(T value) {
        UnaryOperator<String> mask =
                text -> PlainSecretMask.of(replaced(redactor().redact(text)));
        return masked(
                value, mask, key -> PlainSecretMask.ofName(replaced(redactor().redact(key))));
    }

    @SuppressWarnings("unchecked") // the result has the same type as the argument
    private static <T extends @Nullable Object> T masked(
            T value, UnaryOperator<String> ofValue, UnaryOperator<String> ofKey) {
        if (value instanceof String text) {
            return (T) ofValue.apply(text);
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(masked(item, ofValue, ofKey)));
            return (T) items;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((key, item) ->
                    entries.put(key instanceof String text ? ofKey.apply(text) : key, masked(item, ofValue, ofKey)));
            return (T) entries;
        }
        return value;
    }

    private Record ofRecord(Record record) {
        List<RecordComponent> components = RecordJson.components(record);
        Class<?>[] types = new Class<?>[components.size()];
        @Nullable Object[] values = new @Nullable Object[components.size()];
        boolean changed = false;
        try {
            for (int i = 0; i < components.size(); i++) {
                types[i] = components.get(i).getType();
                @Nullable Object value = components.get(i).getAccessor().invoke(record);
                boolean word = WORDS.contains(components.get(i).getName());
                if (record instanceof StepSummary && components.get(i).getName().equals("resource")) {
                    values[i] = key(String.valueOf(value));
                } else if (word && value instanceof String text) {
                    values[i] = TerminalSanitizer.inLine(text);
                } else if (word && value instanceof Optional<?> text) {
                    values[i] = text.map(one -> TerminalSanitizer.inLine(one.toString()));
                } else {
                    values[i] = value == null ? null : all(value);
                }
                changed |= !Objects.equals(value, values[i]);
            }
            return changed ? record.getClass().getDeclaredConstructor(types).newInstance(values) : record;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(record.getClass() + " is not a public record", e);
        }
    }

    /** Sanitizes a resource or handler name. The name is always shown after its type. */
    private String name(String name) {
        return TerminalSanitizer.inLine(replaced(redactor().redact(name)));
    }

    /** Sanitizes a type-prefixed resource or handler name, so that it matches the name in the event. */
    private String key(String key) {
        int name = Math.max(key.indexOf(' '), key.startsWith("handler ") ? key.indexOf('/') : -1) + 1;
        return key.substring(0, name) + name(key.substring(name));
    }

    private synchronized Redactor redactor() {
        int now = 0;
        for (Revealer revealer : revealers) {
            now += revealer.count();
        }
        if (now != known) {
            List<String> texts = new ArrayList<>();
            revealers.forEach(revealer -> texts.addAll(revealer.texts()));
            if (sudoPassword != null) {
                texts.add(sudoPassword);
            }
            redactor = Redactor.of(texts);
            known = now;
        }
        return redactor;
    }
}
