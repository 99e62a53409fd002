package dev.suil.internal.importer.playbook;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The folders and files that a host certainly has: those of every system, and those of earlier tasks. */
final class KnownPaths {

    private static final Pattern SYSTEM = Pattern.compile("/|/(boot|etc|home|media|mnt|opt|root|run|srv|tmp|usr|var)"
            + "|(/usr(/local)?)?/(bin|sbin|lib)|/usr(/local)?/(share|src)|/usr/local(/etc)?|/var/(backups|cache|lib|local|log|mail|opt|run|spool|tmp)"
            + "|/etc/(apt|default|security|skel|ssh|ssl(/certs|/private)?|systemd|cron\\.(d|hourly|daily|weekly|monthly))"
            + "|/etc/(init|logrotate|modprobe|pam|profile|sudoers|sysctl|tmpfiles|apt/apt\\.conf|apt/sources\\.list|apt/preferences)\\.d"
            + "|(/etc|/lib|/usr/lib)/systemd/system");

    final Set<String> files = new HashSet<>();

    /** By the user's name. */
    final Map<String, String> homes = new HashMap<>(Map.of("root", "/root"));

    private final Set<String> folders = new HashSet<>();

    static String parent(String path) {
        return path.lastIndexOf('/') <= 0 ? "/" : path.substring(0, path.lastIndexOf('/'));
    }

    void addAll(KnownPaths other) {
        folders.addAll(other.folders);
        files.addAll(other.files);
        homes.putAll(other.homes);
    }

    void addFolder(String path) {
        for (String folder = path; !folder.equals("/"); folder = parent(folder)) {
            folders.add(folder);
        }
    }

    boolean isFolder(String path) {
        return folders.contains(path) || SYSTEM.matcher(path).matches();
    }

    /** How many folders above {@code path} may be missing. */
    int missingAbove(String path) {
        return isFolder(parent(path)) ? 0 : 1 + missingAbove(parent(path));
    }
}
