package dev.suil.internal.resolve.merge;

import dev.suil.data.Entries;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds up what the references of one node expand to, and checks it against the limits of aliases. */
final class ExpandedSize {

    /** @param height how many levels of lists and mappings a value contains */
    private record Size(long weight, int height) {}

    private @Nullable Map<Written, Size> known;
    private long total;

    /**
     * Counts a value that is inserted. Returns whether the data is still within the limits.
     *
     * @param around the number of lists and mappings around the value
     */
    boolean add(Written value, int around) {
        if (value instanceof Scalar scalar) {
            total += 1 + scalar.text().length();
            return total <= Contents.MAX_EXPANDED;
        }
        Size size = of(value, 0);
        total += size.weight();
        return total <= Contents.MAX_EXPANDED && around + size.height() <= Contents.MAX_DEPTH;
    }

    private Size of(Written value, int depth) {
        if (value instanceof Scalar scalar) {
            return new Size(1L + scalar.text().length(), 0);
        } else if (value instanceof Secret secret) {
            return new Size(weight(secret), 0);
        } else if (value instanceof LookupMarker || depth > Contents.MAX_DEPTH) {
            return new Size(1, 1);
        }
        // A value can be inserted many times, at many levels. Measuring each copy would take exponential time.
        Map<Written, Size> sizes = known == null ? new IdentityHashMap<>() : known;
        known = sizes;
        Size size = sizes.get(value);
        if (size == null) {
            size = ofContents(value, depth);
            sizes.put(value, size);
        }
        return size;
    }

    private Size ofContents(Written value, int depth) {
        Entries<? extends Written> entries = Contents.entries(value);
        List<? extends Written> items = Contents.items(value);
        long weight = 1;
        int height = 0;
        for (int i = 0; i < (entries == null ? items.size() : entries.size()); i++) {
            Size inner = of(entries == null ? items.get(i) : entries.value(i), depth + 1);
            weight += inner.weight() + (entries == null ? 0 : 1 + entries.key(i).length());
            height = Math.max(height, inner.height());
        }
        return new Size(Math.min(weight, Contents.MAX_EXPANDED + 1), height + 1);
    }

    private static long weight(Secret secret) {
        long weight = 1;
        for (SecretValue.Part part : SecretValue.parts(secret)) {
            weight += part instanceof SecretValue.Plain plain
                    ? plain.text().length()
                    : ((SecretValue.Ciphertext) part).bytes().length;
        }
        return weight;
    }
}
