package dev.suil.internal.types.paths;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Protects file systems that are mounted in a directory when the directory is changed. Programs recognise them only by
 * their device, so they treat a bind mount of the same file system as a normal folder.
 */
public final class MountedBelow {

    private MountedBelow() {}

    /** The mount points at {@code path} or under it, after the operations planned so far. */
    public static Set<String> points(String path, Facts facts) {
        Set<String> points = new TreeSet<>(facts.get(MountPoints.in(path)));
        for (Fact<?, ?> fact : points.isEmpty() ? Set.<Fact<?, ?>>of() : facts.all()) {
            if (fact.key() instanceof Mounts.Key mount && facts.get(fact) == Mounts.State.NOTHING) {
                points.remove(mount.path());
            }
        }
        return points;
    }

    /** True if {@code path} is one of {@code points} or under one. */
    public static boolean holds(Set<String> points, String path) {
        return points.stream().anyMatch(point -> path.equals(point) || path.startsWith(point + "/"));
    }

    /** Script lines that fail if something is mounted at {@code path} or under it. */
    public static String guard(String path) {
        return guard(path, "");
    }

    /**
     * Script lines that fail if something is mounted under {@code path}, except at the {@code known} points. Such a
     * mount was added after the node was read.
     */
    public static String guardBelow(String path, Set<String> known) {
        String itself = Sh.quote(Mounts.field(path));
        return guard(path, "    " + (known.isEmpty() ? itself : itself + "|" + patterns(known)) + ") ;;\n");
    }

    private static String guard(String path, String expected) {
        return "while read -r _ at _; do\n  case $at in\n" + expected + "    " + patterns(Set.of(path)) + ")\n"
                + "      echo \"something is mounted at $at: unmount it first\" >&2\n"
                + "      exit 1;;\n  esac\ndone </proc/self/mounts\n";
    }

    private static String patterns(Set<String> points) {
        return points.stream()
                .map(point -> Sh.quote(Mounts.field(point)))
                .map(point -> point + "|" + point + "/*")
                .collect(Collectors.joining("|"));
    }
}
