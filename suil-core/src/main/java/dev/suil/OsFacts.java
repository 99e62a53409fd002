package dev.suil;

import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.OsRelease;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operating system of a node. The values come from the node, so they are checked before they are used: see
 * {@link Names#isOsValue}.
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
     * The OS with a name such as {@code debian/13}, {@code ubuntu/24.04} or {@code rocky/9}, on x86_64. Empty if the name
     * has another form.
     */
    public static Optional<OsFacts> named(String name) {
        if (!name.matches("[a-z][a-z-]*/[0-9][0-9.]*")) {
            return Optional.empty();
        }
        String[] parts = name.split("/", 2);
        String codename = Map.of(
                        "debian/11",
                        "bullseye",
                        "debian/12",
                        "bookworm",
                        "debian/13",
                        "trixie",
                        "ubuntu/22.04",
                        "jammy",
                        "ubuntu/24.04",
                        "noble")
                .getOrDefault(name, "");
        String like = Map.of("ubuntu", "debian", "rocky", "rhel", "almalinux", "rhel", "redhat", "rhel")
                .getOrDefault(parts[0], "");
        return Optional.of(OsRelease.facts(
                "ID=%s\nID_LIKE=%s\nVERSION_ID=%s\nVERSION_CODENAME=%s\n".formatted(parts[0], like, parts[1], codename),
                "x86_64"));
    }
}
