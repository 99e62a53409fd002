package dev.suil.internal.types.packages;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a package.
 *
 * @param name as apt accepts it: {@code nginx}, or {@code libc6:i386} for one architecture
 * @param index where to look up the version that apt would install, which costs one more process; null to skip the
 *     lookup
 */
public record AptKey(String name, @Nullable PackageIndex index) {

    public AptKey {
        if (!isName(name)) {
            throw new IllegalArgumentException("'" + name + "' cannot be the name of a package");
        }
    }

    public boolean candidate() {
        return index != null;
    }

    /** True if apt can only interpret {@code name} as a single package name. */
    public static boolean isName(String name) {
        // With a trailing dash, apt-get install would remove the package.
        return name.matches("[a-z0-9][a-z0-9+.-]+(:[a-z0-9][a-z0-9-]*)?") && !name.endsWith("-");
    }

    String base() {
        int colon = name.indexOf(':');
        return colon < 0 ? name : name.substring(0, colon);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AptKey that && name.equals(that.name) && Objects.equals(index, that.index);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, index);
    }

    @Override
    public String toString() {
        return name;
    }
}
