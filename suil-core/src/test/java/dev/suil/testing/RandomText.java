package dev.suil.testing;

import java.util.Random;
import java.util.stream.Collectors;

/** Texts for tests that compare a fast path with the plain one. */
public final class RandomText {
    private RandomText() {}

    /** Up to {@code most} of the parts, one after the other. */
    public static String of(Random random, int most, String... parts) {
        return random.ints(random.nextInt(most + 1), 0, parts.length)
                .mapToObj(at -> parts[at])
                .collect(Collectors.joining());
    }
}
