package dev.suil.internal.diff;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.PlainSecrets;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value that differs between two versions of some data.
 *
 * @param before null if it is new
 * @param after null if it is gone
 * @param reads where it is in either version, as the paths of recorded reads, which have list positions
 * @param key the place of the key that is new or gone; null if there is none
 */
record ValueEdit(
        KeyPath path,
        @Nullable Value before,
        @Nullable Value after,
        @Nullable Origin key,
        List<String> reads) {

    /** A longer mapping or list is only named. */
    private static final int LONGEST = 60;

    /** The innermost values that differ. The order of keys counts, because modules loop over them. */
    static List<ValueEdit> between(KeyPath path, @Nullable Value before, @Nullable Value after) {
        return between(path, before, after, "", "");
    }

    private static List<ValueEdit> between(
            KeyPath path, @Nullable Value before, @Nullable Value after, String from, String to) {
        List<ValueEdit> edits = new ArrayList<>();
        if (isSame(before, after)) {
            return edits;
        } else if (before instanceof Mapping old && after instanceof Mapping now) {
            Set<String> keys = new LinkedHashSet<>(now.entries().keys());
            keys.addAll(old.entries().keys());
            for (String key : keys) {
                Value was = old.entries().get(key);
                Value is = now.entries().get(key);
                if (was == null || is == null) {
                    Entries<Value> only = (was == null ? now : old).entries();
                    edits.add(new ValueEdit(
                            path.child(key),
                            was,
                            is,
                            only.keyOrigin(only.indexOf(key)),
                            List.of(from + key + "/", to + key + "/")));
                } else {
                    edits.addAll(between(path.child(key), was, is, from + key + "/", to + key + "/"));
                }
            }
        } else if (before instanceof Sequence old && after instanceof Sequence now) {
            List<Integer> gone = without(old.items(), now.items());
            List<Integer> added = without(now.items(), old.items());
            for (int i = 0; i < Math.max(gone.size(), added.size()); i++) {
                edits.addAll(between(
                        path,
                        i < gone.size() ? old.items().get(gone.get(i)) : null,
                        i < added.size() ? now.items().get(added.get(i)) : null,
                        from + (i < gone.size() ? gone : added).get(i) + "/",
                        to + (i < added.size() ? added : gone).get(i) + "/"));
            }
        }
        if (edits.isEmpty()) {
            edits.add(new ValueEdit(path, before, after, null, List.of(from, to)));
        }
        return edits;
    }

    /** The positions of the items that {@code others} lacks. */
    static List<Integer> without(List<? extends Written> all, List<? extends Written> others) {
        Map<Written, Integer> left = new HashMap<>();
        others.forEach(other -> left.merge(other, 1, Integer::sum));
        List<Integer> rest = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (left.merge(all.get(i), -1, Integer::sum) < 0) {
                rest.add(i);
            }
        }
        return rest;
    }

    /** Whether a module cannot tell the two apart. */
    @SuppressWarnings("ReferenceEquality") // only a shortcut
    static boolean isSame(@Nullable Written one, @Nullable Written other) {
        if (one == other || one == null || other == null) {
            return one == other;
        } else if (one instanceof Scalar a && other instanceof Scalar b) {
            return a.equals(b) && a.word() == b.word();
        } else if (one instanceof Scalar || one instanceof Secret) {
            return one.equals(other);
        } else if (one instanceof Tagged a && other instanceof Tagged b) {
            return a.tag() == b.tag() && isSame(a.value(), b.value());
        }
        Entries<? extends Written> a = Contents.entries(one);
        Entries<? extends Written> b = Contents.entries(other);
        if (a != null && b != null) {
            return a.keys().equals(b.keys())
                    && IntStream.range(0, a.size()).allMatch(i -> isSame(a.value(i), b.value(i)));
        } else if (one instanceof Sequence x && other instanceof Sequence y) {
            return x.items().size() == y.items().size()
                    && IntStream.range(0, x.items().size())
                            .allMatch(i -> isSame(x.items().get(i), y.items().get(i)));
        }
        return one.equals(other);
    }

    /** Whether both are secrets, which can be one value that was encrypted twice. */
    boolean isOfSecrets() {
        return before instanceof Secret && after instanceof Secret;
    }

    /** A mapping that is new or gone is shown value by value. */
    Stream<ChangeRow> details() {
        if ((before == null ? after : after == null ? before : null) instanceof Mapping only
                && !only.entries().isEmpty()) {
            return only.entries().keys().stream().flatMap(name -> {
                Value value = only.entries().get(name);
                return new ValueEdit(
                                path.child(name),
                                before == null ? null : value,
                                after == null ? null : value,
                                null,
                                reads)
                        .details();
            });
        }
        return Stream.of(detail());
    }

    ChangeRow detail() {
        if (before instanceof Scalar old
                && after instanceof Scalar now
                && old.text().equals(now.text())) {
            return ChangeRow.of(
                    path.toString(),
                    shown(before),
                    Messages.text("ValueEdit.otherType", Objects.requireNonNull(shown(after))),
                    null);
        }
        return ChangeRow.of(path.toString(), shown(before), shown(after), null);
    }

    private @Nullable String shown(@Nullable Value value) {
        if (value != null && !PlainSecrets.find(value, path).isEmpty()) {
            return PlainSecretMask.MARK;
        }
        if (value instanceof Secret secret) {
            return Messages.text("ValueEdit.secret", secret.publicForm().replaceFirst("^(sha256:.{8}).*", "$1"));
        }
        if (value == null || value instanceof Scalar) {
            return value instanceof Scalar scalar ? scalar.text() : null;
        }
        String json = RecordJson.line(Objects.requireNonNull(value.toJava()));
        return json.length() <= LONGEST ? json : Kinds.one(value);
    }

    /** Texts by which the edit can be recognised in what it changes. */
    List<String> traces() {
        List<String> traces = new ArrayList<>();
        if (before == null || after == null) {
            traces.add(path.segments().get(path.segments().size() - 1));
        }
        for (Value value : Arrays.asList(before, after)) {
            traces.add(
                    value instanceof Scalar scalar
                            ? scalar.text()
                            : value instanceof Secret secret ? secret.digest() : "");
        }
        return traces;
    }

    /** Its keys, and the scalars of the list items that it is in. */
    String names(Mapping configuration) {
        StringBuilder names = new StringBuilder(path + " " + traces());
        Value at = configuration;
        for (String key : reads.get(1).split("/", 0)) {
            if (at instanceof Sequence list
                    && key.matches("\\d{1,9}")
                    && Integer.parseInt(key) < list.items().size()) {
                at = list.items().get(Integer.parseInt(key));
                Contents.leaves(at)
                        .limit(LONGEST)
                        .forEach(leaf -> names.append(' ').append(leaf instanceof Scalar word ? word.text() : ""));
            } else {
                at = at instanceof Mapping mapping ? mapping.entries().get(key) : null;
            }
        }
        return names.toString();
    }
}
