package dev.suil.internal.module;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The part of a ready module's configuration that an item is about. Users cannot edit such a module, so its problems
 * and resources point to the lines that they wrote.
 */
public final class UserData {

    /** A shorter word in a message is too likely to be there by chance. */
    private static final int SHORTEST = 3;

    /** The folder of all ready modules, whose data also configures each other. */
    private final String builtIn;

    private final KeyPath path;
    private final Value value;
    private final @Nullable Origin key;
    private final @Nullable UserData parent;

    /** A key or a value that the user wrote. */
    public record Spot(Origin place, KeyPath path, String text) {}

    private UserData(String builtIn, KeyPath path, Value value, @Nullable Origin key, @Nullable UserData parent) {
        this.builtIn = builtIn;
        this.path = path;
        this.value = value;
        this.key = key;
        this.parent = parent;
    }

    /** The whole configuration; empty unless the module is a ready one. */
    public static Optional<UserData> of(ModuleFolder folder, Mapping configuration) {
        String shown = folder.shown();
        String builtIn =
                shown.substring(0, Math.max(0, shown.length() - folder.name().length()));
        return folder.ready()
                ? Optional.of(new UserData(builtIn, KeyPath.of(folder.name()), configuration, null, null))
                : Optional.empty();
    }

    /** The entry {@code name} of the mapping or list at {@code within}; this one if the data has no such entry. */
    public UserData entry(KeyPath within, @Nullable Object name) {
        UserData root = this;
        while (root.parent != null) {
            root = root.parent;
        }
        @Nullable Value all = root.value;
        for (String segment : within.segments()) {
            all = all instanceof Mapping mapping ? mapping.entries().get(segment) : null;
        }
        KeyPath at = root.path.join(within);
        if (all instanceof Mapping mapping && mapping.entries().has(String.valueOf(name))) {
            Entries<Value> entries = mapping.entries();
            int i = entries.indexOf(String.valueOf(name));
            return new UserData(builtIn, at.child(entries.key(i)), entries.value(i), entries.keyOrigin(i), this);
        } else if (all instanceof Sequence list
                && name instanceof Long i
                && i < list.items().size()) {
            return new UserData(builtIn, at, list.items().get(i.intValue()), null, this);
        }
        return this;
    }

    /** The first line that the user wrote here; empty if everything is a default. */
    public Optional<Spot> first() {
        List<Spot> spots = spots(1);
        return spots.isEmpty() ? Optional.empty() : Optional.of(spots.get(0));
    }

    /** The longest key or value here that {@code message} quotes. */
    public Optional<Spot> mentioned(String message) {
        return spots(Integer.MAX_VALUE).stream()
                .filter(spot -> spot.text().length() >= SHORTEST && message.contains(spot.text()))
                .filter(spot -> Pattern.compile("(?<![\\w/.-])" + Pattern.quote(spot.text()) + "(?![\\w/-]|\\.\\w)")
                        .matcher(message)
                        .find())
                .max(Comparator.comparingInt(spot -> spot.text().length()));
    }

    /** The keys and values here that are no defaults of suil, in order. */
    public List<String> written() {
        List<String> written = new ArrayList<>();
        addWritten(value, path, written);
        return written;
    }

    private void addWritten(Value one, KeyPath at, List<String> written) {
        if (one instanceof Mapping mapping && mapping.entries().size() > 0) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                addWritten(
                        mapping.entries().value(i), at.child(mapping.entries().key(i)), written);
            }
        } else if (one instanceof Sequence list && !list.items().isEmpty()) {
            for (int i = 0; i < list.items().size(); i++) {
                addWritten(list.items().get(i), at.child(Integer.toString(i)), written);
            }
        } else if (!one.origin().file().startsWith(builtIn)) {
            written.add(at.toString());
            written.add(
                    one instanceof Scalar scalar ? scalar.text() : one instanceof Secret secret ? secret.digest() : "");
        }
    }

    /** Moves a problem from the module's code to the user's data. */
    public Problem moved(Problem problem) {
        if (problem.place() == null || isUsers(problem.place())) {
            return problem;
        }
        return mentioned(problem.message())
                .or(this::first)
                .map(spot -> problem.withPlace(spot.place())
                        .withPath(path)
                        .withOther(problem.code() == ProblemCode.MODULE_TEMPLATE ? problem.place() : null))
                .orElse(problem);
    }

    private boolean isUsers(Origin place) {
        return !place.file().isEmpty() && !place.file().startsWith(builtIn);
    }

    private List<Spot> spots(int most) {
        List<Spot> spots = new ArrayList<>();
        if (key != null && isUsers(key)) {
            spots.add(new Spot(key, path, ""));
        }
        collect(value, path, spots, most);
        return spots;
    }

    private void collect(Value one, KeyPath at, List<Spot> spots, int most) {
        if (one instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size() && spots.size() < most; i++) {
                if (isUsers(entries.keyOrigin(i))) {
                    spots.add(new Spot(entries.keyOrigin(i), at.child(entries.key(i)), entries.key(i)));
                }
                collect(entries.value(i), at.child(entries.key(i)), spots, most);
            }
        } else if (one instanceof Sequence list) {
            list.items().forEach(item -> collect(item, at, spots, most));
        } else if (isUsers(one.origin())) {
            spots.add(new Spot(one.origin(), at, one instanceof Scalar scalar ? scalar.text() : ""));
        }
    }
}
