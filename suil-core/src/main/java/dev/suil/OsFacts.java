package dev.suil;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.OsRelease;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operating system of a node. The values come from the node, so they are checked before they are used. Create one
 * with {@link #of}.
 *
 * @param family {@code debian}, {@code redhat}, {@code suse}, {@code alpine}, {@code arch}, ...
 * @param release {@code VERSION_ID} as written, or else the codename, or else {@code rolling}
 * @param distribution {@code ID} from os-release; null if it is missing
 * @param codename {@code VERSION_CODENAME}; null if it is missing
 * @param arch the architecture as {@code uname -m} prints it; null if it is unknown
 */
public record OsFacts(
        String family,
        String release,
        @Nullable String distribution,
        @Nullable String codename,
        @Nullable String arch) {

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OsFacts that
                && family.equals(that.family)
                && release.equals(that.release)
                && Objects.equals(distribution, that.distribution)
                && Objects.equals(codename, that.codename)
                && Objects.equals(arch, that.arch);
    }

    @Override
    public int hashCode() {
        return Objects.hash(family, release, distribution, codename, arch);
    }

    /** The release up to its first dot. */
    public String major() {
        int dot = release.indexOf('.');
        return dot < 0 ? release : release.substring(0, dot);
    }

    /** The known values by name, in the order used in {@code facts/<node>/suil.yaml}. */
    public Map<String, String> asMap() {
        Map<String, String> map = new LinkedHashMap<>();
        map.put("family", family);
        map.put("release", release);
        put(map, "distribution", distribution);
        put(map, "codename", codename);
        put(map, "arch", arch);
        return map;
    }

    private static void put(Map<String, String> map, String name, @Nullable String value) {
        if (value != null) {
            map.put(name, value);
        }
    }

    /**
     * The OS as a host with this distribution and release reports it, on x86_64.
     *
     * @param distribution the {@code ID} of os-release, such as {@code debian}, {@code ubuntu} or {@code rocky}
     * @param release such as {@code 13} or {@code 24.04}
     * @throws IllegalArgumentException if suil knows no such distribution, or the release is not a version number
     */
    public static OsFacts of(String distribution, String release) {
        return named(distribution + "/" + release)
                .filter(os -> OsRelease.family(distribution).isPresent())
                .orElseThrow(
                        () -> new IllegalArgumentException(Messages.text("OsFacts.unknown", distribution, release)));
    }

    /** Like {@link #of}, for a name such as {@code debian/13} and any distribution. Empty if the name has another form. */
    public static Optional<OsFacts> named(String name) {
        if (!name.matches("[a-z][a-z-]*/[0-9][0-9.]*")) {
            return Optional.empty();
        }
        String[] parts = name.split("/", 2);
        String codename = switch (name) {
            case "debian/11" -> "bullseye";
            case "debian/12" -> "bookworm";
            case "debian/13" -> "trixie";
            case "debian/14" -> "forky";
            case "ubuntu/20.04" -> "focal";
            case "ubuntu/22.04" -> "jammy";
            case "ubuntu/24.04" -> "noble";
            case "ubuntu/26.04" -> "resolute";
            default -> "";
        };
        return Optional.of(OsRelease.facts(
                "ID=%s\nVERSION_ID=%s\nVERSION_CODENAME=%s\n".formatted(parts[0], parts[1], codename), "x86_64"));
    }
}
