package dev.suil.internal.types.packages;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a package for a package manager other than apt.
 *
 * @param name as the manager accepts it
 * @param candidate true to read the version that would be installed too, which costs one more process
 * @param age the maximum age of the index in seconds; null for the manager's own limit
 */
public record PackageKey(
        String name, boolean candidate, @Nullable Long age) {

    public PackageKey {
        if (!isName(name)) {
            throw new IllegalArgumentException("'" + name + "' cannot be the name of a package");
        }
    }

    /** True if package managers can only interpret {@code name} as a package name. */
    public static boolean isName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9+._@-]*");
    }

    @Override
    public String toString() {
        return name;
    }
}
