package dev.suil.internal.support.data;

import dev.suil.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One part of a run that is split between several processes. All processes split the same data in the same way.
 *
 * @param index the number of the part, starting at 1
 * @param count the number of parts
 */
public record Shard(int index, int count) {

    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,4})/([1-9][0-9]{0,4})");

    public Shard {
        if (index < 1 || index > count) {
            throw new IllegalArgumentException("a shard is a number from 1 to " + count + ", not " + index);
        }
    }

    /**
     * Parses a string such as {@code 2/3}. Returns empty if the format is invalid or the first number is larger than
     * the second.
     */
    public static Optional<Shard> parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int index = Integer.parseInt(matcher.group(1));
        int count = Integer.parseInt(matcher.group(2));
        return index > count ? Optional.empty() : Optional.of(new Shard(index, count));
    }

    /** The shard that {@code run} selects; the only one of one if the run is not split. */
    public static Shard of(Run run) {
        String text = run.shard();
        return text == null ? new Shard(1, 1) : parse(text).orElseThrow();
    }

    /** Returns the items in this shard: every {@code count}-th item, so shard sizes differ by at most one. */
    public <T> List<T> select(List<T> items) {
        List<T> members = new ArrayList<>();
        for (int i = index - 1; i < items.size(); i += count) {
            members.add(items.get(i));
        }
        return members;
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }
}
