package dev.suil.internal.released.stored;

import dev.suil.internal.support.data.ValueDigest;

/** The digests that hosts store. They cover the text of the releases, so an edit of a script or message changes none. */
public final class StoredDigests {
    private static final ValueDigest STABLE = new ValueDigest(ReleasedText::stable, component -> false);
    private static final ValueDigest OLDER =
            new ValueDigest(ReleasedText::older, component -> component.isAnnotationPresent(NotInOlderDigests.class));

    private StoredDigests() {}

    public static String of(Object value) {
        return STABLE.of(value);
    }

    /** What 0.2.0 stored in place of {@link #of}. */
    public static String older(Object value) {
        return OLDER.of(value);
    }

    /** The form of {@code text} that a stored digest covers. */
    public static String covered(String text) {
        return ReleasedText.stable(text);
    }
}
