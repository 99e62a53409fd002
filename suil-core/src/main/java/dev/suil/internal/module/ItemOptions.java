package dev.suil.internal.module;

import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.step.Retries;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys that any item can have beside the fields of its type. A field with the same name keeps its meaning. */
public record ItemOptions(
        boolean once, Retries retries, @Nullable String title) {

    public static final List<String> KEYS = List.of("once", "retries", "delay", "title");

    private static final long MOST_RETRIES = 1000;
    private static final long LONGEST_DELAY = 3600;
    private static final long DEFAULT_DELAY = 5;

    /** The keys that are options for an item of {@code type}. */
    public static List<String> keys(TypeRecord type) {
        return KEYS.stream()
                .filter(key -> !key.equals(type.name())
                        && type.fields().stream()
                                .noneMatch(field -> field.name().equals(key)))
                .toList();
    }

    /** Reads the options in {@code given}, and reports invalid ones. */
    static ItemOptions of(Map<String, Value> given, KeyPath item, boolean confidential, Problems problems) {
        Reader reader = new Reader(given, item, Binder.ofFields(confidential, problems), problems);
        if (given.containsKey("delay") && !given.containsKey("retries")) {
            reader.wrong("delay", Messages.text("ItemOptions.delayAlone"));
        }
        long times = reader.number("retries", MOST_RETRIES).orElse(0L);
        long delay = reader.number("delay", LONGEST_DELAY).orElse(DEFAULT_DELAY);
        return new ItemOptions(
                reader.value("once", Boolean.class).orElse(false),
                times == 0 ? Retries.NONE : new Retries((int) times, Duration.ofSeconds(delay)),
                reader.value("title", String.class)
                        .map(String::strip)
                        .filter(title -> !title.isEmpty())
                        .orElse(null));
    }

    private record Reader(Map<String, Value> given, KeyPath item, Binder binder, Problems problems) {

        <T> Optional<T> value(String key, Class<T> type) {
            return Optional.ofNullable(given.get(key))
                    .filter(value ->
                            !(value instanceof Scalar scalar && scalar.text().isEmpty()))
                    .map(value -> binder.value(value, type, item.child(key), value.origin()))
                    .map(type::cast);
        }

        Optional<Long> number(String key, long most) {
            Optional<Long> number = value(key, Long.class);
            if (number.isPresent() && (number.get() < 0 || number.get() > most)) {
                wrong(key, Messages.text("ItemOptions.outOfRange", Long.toString(most)));
                return Optional.empty();
            }
            return number;
        }

        void wrong(String key, String message) {
            Optional.ofNullable(given.get(key))
                    .ifPresent(value -> problems.add(ItemProblem.at(value.origin(), item.child(key), message)));
        }
    }
}
