package dev.suil.internal.types.nixos;

import dev.suil.internal.step.StepChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A NixOS system in the local store.
 *
 * @param path its store path
 * @param boot the parts that only a reboot replaces, as {@link NixosHosts#boot()} prints them
 * @param closure the size in bytes of each store path that it needs
 */
public record BuiltSystem(String path, List<String> boot, SwitchInhibitors inhibitors, Map<String, Long> closure) {

    /** Stands in for a system if Nix does not run, as in module tests. */
    public static final BuiltSystem UNKNOWN = new BuiltSystem("unbuilt", List.of(), SwitchInhibitors.NONE, Map.of());

    private static final Pattern STORE = Pattern.compile("^/nix/store/[a-z0-9]{32}-");
    private static final Pattern OUTPUT = Pattern.compile("-([a-z]+|lib32|lib64)$");
    private static final Pattern VERSION = Pattern.compile("-(?=[^A-Za-z])");

    /** The total size of {@code paths} in bytes. */
    public long size(List<String> paths) {
        return paths.stream().mapToLong(one -> closure.getOrDefault(one, 0L)).sum();
    }

    /** The packages whose versions differ from those in the closure {@code old}, by name. */
    public List<StepChange> packages(Collection<String> old) {
        Map<String, Set<String>> before = versions(old);
        Map<String, Set<String>> after = versions(closure.keySet());
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<StepChange> changes = new ArrayList<>();
        for (String name : names) {
            Set<String> from = before.getOrDefault(name, Set.of());
            Set<String> to = after.getOrDefault(name, Set.of());
            if (!from.equals(to)) {
                changes.add(StepChange.of(name, without(from, to), without(to, from)));
            }
        }
        return changes;
    }

    /** Splits names as Nix does: the version starts after the first dash that is not followed by a letter. */
    private static Map<String, Set<String>> versions(Collection<String> paths) {
        Map<String, Set<String>> versions = new HashMap<>();
        for (String path : paths) {
            String name = OUTPUT.matcher(STORE.matcher(path).replaceFirst("")).replaceFirst("");
            String[] parts = VERSION.split(name, 2);
            versions.computeIfAbsent(parts[0], key -> new TreeSet<>()).add(parts.length == 2 ? parts[1] : "present");
        }
        return versions;
    }

    private static @Nullable String without(Set<String> versions, Set<String> others) {
        List<String> left =
                versions.stream().filter(version -> !others.contains(version)).toList();
        return left.isEmpty() ? null : String.join(", ", left);
    }

    /** Shortens a store path for display: removes the folder and abbreviates the hash. */
    public static @Nullable String shown(String path) {
        return path.isEmpty() ? null : path.replaceFirst("^/nix/store/([a-z0-9]{7})[a-z0-9]{25}", "$1");
    }

    /** Bytes in MiB, rounded up. */
    public static long mebibytes(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }

    @Override
    public String toString() {
        return path;
    }
}
