package dev.suil.internal.types.removal;

import java.util.List;
import java.util.regex.Pattern;

/** Knows what pruning must leave in place, because data would be lost or out of reach without it. */
public final class Precious {

    private static final Pattern MOUNTING_FILE =
            Pattern.compile(".*/etc/(fstab|crypttab|systemd/system/[^/]+\\.(auto)?mount(\\.d/.*)?)");

    /** A line that is neither a comment nor about swap or a file system without data. */
    private static final Pattern MOUNTING_LINE = Pattern.compile("(?m)^\\h*+(?!#|.*\\h(swap|tmpfs|proc)\\h)\\S");

    private static final Pattern MOUNTING_PACKAGE = Pattern.compile("(cryptsetup(-.*)?|lvm2|mdadm|nfs-common|cifs-utils"
            + "|open-iscsi|multipath-tools|zfs(utils-linux|-dkms)|ceph-common|glusterfs-client"
            + "|nfs-utils|iscsi-initiator-utils|device-mapper-multipath|zfs|glusterfs-fuse|clevis.*)([:.].*)?");

    private static final Pattern KEY_STORE = Pattern.compile(".*\\.(p12|pfx|jks|keystore)");

    /** A file with one of these holds a private key. */
    public static final List<String> KEY =
            List.of("PRIVATE KEY-----", "PRIVATE KEY BLOCK-----", "AGE-SECRET-KEY-", "PuTTY-User-Key-File-");

    private static final Pattern KEY_START = Pattern.compile(
            "(?m)^\\h*+(-----BEGIN [A-Z ]*PRIVATE KEY( BLOCK)?-----\\h*+\r?$|AGE-SECRET-KEY-1|PuTTY-User-Key-File-\\d:)");

    private Precious() {}

    /** Stricter than {@link #holdsPrivateKey}, for a warning: a script or a manual can mention the marks. */
    public static boolean hasKeyLine(String content) {
        return KEY.stream().anyMatch(content::contains)
                && KEY_START.matcher(content).find();
    }

    /** Whether {@code text}, which is all or a part of the file, mounts or unlocks a file system. */
    public static boolean mounts(String path, String text) {
        return MOUNTING_FILE.matcher(path).matches()
                && MOUNTING_LINE.matcher(text).find();
    }

    /** Whether the file {@link #mounts} with some content. */
    public static boolean mayMount(String path) {
        return MOUNTING_FILE.matcher(path).matches();
    }

    public static boolean isMountUnit(String unit) {
        return unit.endsWith(".mount") || unit.endsWith(".automount");
    }

    /** Whether file systems may need the package at the next boot. No package manager knows that. */
    public static boolean isMountPackage(String name) {
        return MOUNTING_PACKAGE.matcher(name).matches();
    }

    public static boolean holdsPrivateKey(String path, String content) {
        return KEY_STORE.matcher(path).matches() || KEY.stream().anyMatch(content::contains);
    }
}
