package dev.suil.internal.types.packages;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A package as the node's package manager reports it.
 *
 * @param installed true if it is installed and configured
 * @param version the installed or half-installed version; null if there is none, or if the future version is not known
 *     yet
 * @param provider an installed package that provides it, if it is a virtual package; null if there is none
 * @param candidate the version that would be installed; null if it was not requested or there is none
 * @param held true if its version was frozen by hand, as by {@code apt-mark hold}
 * @param automatic true if it was installed as a dependency; it may be removed once no package needs it
 * @param configured true if it was removed, but its configuration files are left
 * @param replaces the packages that its installation removes, if one of them provides its name; otherwise empty
 * @param stale true if the candidate comes from an index that could not be updated
 */
public record PackageStatus(
        boolean installed,
        @Nullable String version,
        @Nullable String provider,
        @Nullable String candidate,
        boolean held,
        boolean automatic,
        boolean configured,
        String replaces,
        boolean stale) {

    /** A {@code candidate} whose version is unknown until the repositories are queried. */
    public static final String NEWEST = "the newest version";

    /** A package that was installed explicitly. */
    public PackageStatus(
            boolean installed,
            @Nullable String version,
            @Nullable String provider,
            @Nullable String candidate,
            boolean held) {
        this(installed, version, provider, candidate, held, false, false, "", false);
    }

    /** A package that is not held. */
    public PackageStatus(
            boolean installed, @Nullable String version, @Nullable String provider, @Nullable String candidate) {
        this(installed, version, provider, candidate, false);
    }

    /** Returns a copy with {@code candidate} set to {@code newest}. */
    PackageStatus withCandidate(String newest) {
        return new PackageStatus(installed, version, provider, newest, held, automatic, configured, replaces, stale);
    }

    /** The values that may be shown and recorded. */
    Map<String, Object> shown() {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("installed", installed);
        put(shown, "version", version);
        put(shown, "provided_by", provider);
        put(shown, "candidate", candidate);
        put(shown, "held", held ? "yes" : null);
        put(shown, "automatic", automatic ? "yes" : null);
        put(shown, "configured", configured ? "yes" : null);
        return shown;
    }

    private static void put(Map<String, Object> shown, String name, @Nullable String value) {
        if (value != null) {
            shown.put(name, value);
        }
    }
}
