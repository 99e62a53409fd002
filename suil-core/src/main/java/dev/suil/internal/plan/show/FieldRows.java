package dev.suil.internal.plan.show;

import dev.suil.data.Value;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.UnknownField;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the declared fields and the data of a node into masked rows, for {@code diff} and for the listed resources. */
public final class FieldRows {

    private FieldRows() {}

    /** The name of a resource, such as that of a line. */
    public static String name(String name) {
        return PlainSecretMask.ofName(name);
    }

    /** The value of a field, or of a key in the data. */
    public static String value(String key, String value) {
        return PlainSecretMask.of(key, value);
    }

    /** Whether no part of a field's value may be shown. */
    public static boolean hides(String field) {
        return PlainSecretMask.hidesField(field);
    }

    /** Masks the unencrypted passwords of {@code data} wherever they appear; empty if it has none. */
    public static Optional<UnaryOperator<String>> passwordsOf(List<? extends Value> data) {
        Set<String> passwords = new HashSet<>();
        data.forEach(one -> passwords.addAll(PlainSecretMask.valuesIn(one)));
        return passwords.isEmpty() ? Optional.empty() : Optional.of(text -> PlainSecretMask.without(passwords, text));
    }

    public static ChangeRow masked(ChangeRow change) {
        return change.masked(text -> PlainSecretMask.ofDiff(text, false));
    }

    /** The options of a key can have a command with a password. */
    public static AccessChange masked(AccessChange access) {
        return access.way() == Way.KEY ? access.withWhat(PlainSecretMask.of(access.what())) : access;
    }

    /** The value of a resource's field as plain maps and lists. Content appears as its digest. */
    public static Object toJava(String name, Object value) {
        if (value instanceof UnknownField unknown) {
            return Map.of("unknown", unknown.reason());
        } else if (value instanceof Map<?, ?> map) {
            Map<String, Object> entries = new LinkedHashMap<>();
            map.forEach((key, one) ->
                    entries.put(key.toString(), toJava(name.isEmpty() ? key.toString() : name + "." + key, one)));
            return entries;
        } else if (value instanceof List<?> items) {
            return items.stream().map(one -> toJava(name, one)).toList();
        } else if (!(value instanceof Boolean) && hides(name)) {
            return Redactor.MARK;
        } else if (value instanceof Bytes content) {
            return "sha256:" + content.sha256();
        }
        return value instanceof String text ? PlainSecretMask.of(text) : value;
    }

    /** A change in a copied folder. */
    public static ChangeRow of(StepChange change) {
        Change view = change.view();
        if (view instanceof Change.Attribute paths) {
            return ChangeRow.of(paths.what(), paths.from(), paths.to(), null);
        }
        WholeContent lines = (WholeContent) view;
        Bytes old = Bytes.of(Objects.requireNonNull(lines.from()));
        return ChangeRow.of(lines.what(), null, null, masked(ContentDiff.whole(lines), old, Bytes.of(lines.to())));
    }

    /** @param old null if the field had no value, like {@code now} */
    public static ChangeRow of(String field, @Nullable Object old, @Nullable Object now) {
        boolean hidden = PlainSecretMask.hidesField(field) && !(old instanceof Boolean || now instanceof Boolean);
        if (hidden
                || Stream.of(old, now)
                        .noneMatch(value ->
                                value instanceof Bytes || String.valueOf(value).contains("\n"))) {
            return ChangeRow.of(field, shown(old, hidden), shown(now, hidden), null);
        }
        Bytes from = bytes(old);
        Bytes to = bytes(now);
        String diff = from.isInMemory()
                ? ContentDiff.whole(WholeContent.of(field, old == null ? null : from.toArray(), to))
                : Messages.text("ContentDiff.tooLong", size(from), size(to)) + "\n";
        return diff.isEmpty()
                ? ChangeRow.of(field, old == null ? null : "", now == null ? null : "", null)
                : ChangeRow.of(field, null, null, masked(diff, from, to));
    }

    private static @Nullable String shown(@Nullable Object value, boolean hidden) {
        return value == null ? null : hidden ? hidden(value) : PlainSecretMask.of(value.toString());
    }

    /** A value that comes from a secret looks like the secrets of a plan. */
    private static String hidden(Object value) {
        String text = new String(bytes(value).toArray(), StandardCharsets.UTF_8).strip();
        return PlainSecretMask.of("password", text).equals(text) || value instanceof UnknownField
                ? Redactor.MARK
                : PlainSecretMask.MARK;
    }

    private static String masked(String diff, Bytes from, Bytes to) {
        boolean key = diff.startsWith("@@")
                && Stream.of(from, to)
                        .anyMatch(one ->
                                PlainSecretMask.hasPrivateKey(new String(one.toArray(), StandardCharsets.UTF_8)));
        return ContentDiff.withoutLoneCr(PlainSecretMask.ofDiff(diff, key));
    }

    private static String size(Bytes content) {
        return Messages.text("ContentDiff.size", content.length(), content.sha256());
    }

    private static Bytes bytes(@Nullable Object value) {
        String text = value == null ? "" : value.toString();
        return value instanceof Bytes bytes
                ? bytes
                : Bytes.of(text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
    }
}
