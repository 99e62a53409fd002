package dev.suil.internal.types.packages;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The package index in which the newest version of a package is looked up.
 *
 * @param age the maximum age in seconds. If the host's own index is older, a newer one is read instead, and the host's
 *     index is left unchanged. Null to always read the host's index
 * @param release the preferred release; null for the package manager's default
 * @param optional true if an old index is used when the update fails, so that a repository which is down blocks nothing
 */
public record PackageIndex(@Nullable Long age, @Nullable String release, boolean optional) {

    /** The host's own index, without an update. */
    public static final PackageIndex OWN = new PackageIndex(null, null);

    public PackageIndex(@Nullable Long age, @Nullable String release) {
        this(age, release, false);
    }

    /** The age and {@code optional} as two arguments of a script. */
    List<String> arguments() {
        return List.of(age == null ? "" : age.toString(), optional ? "yes" : "");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PackageIndex that
                && Objects.equals(age, that.age)
                && Objects.equals(release, that.release)
                && optional == that.optional;
    }

    @Override
    public int hashCode() {
        return Objects.hash(age, release, optional);
    }

    @Override
    public String toString() {
        return (age == null ? "own" : age) + (optional ? "?" : "") + (release == null ? "" : " " + release);
    }
}
