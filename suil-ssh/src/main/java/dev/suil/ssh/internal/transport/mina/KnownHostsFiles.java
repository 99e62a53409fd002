package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.sshd.common.config.keys.PublicKeyEntry;

/** Gives the {@code openssh} connector access to {@code known_hosts} files, without the types of MINA. */
public final class KnownHostsFiles {

    private KnownHostsFiles() {}

    /**
     * A line about a host.
     *
     * @param name the name by which {@code ssh-keygen -R} finds the line
     * @param forEveryHost the line with {@code *} in place of its host names
     */
    public record Entry(Path file, int number, String name, String forEveryHost) {}

    /**
     * The lines about a host; empty unless one of them has a key or an authority for it.
     *
     * @param anyPort whether the lines for other ports count, if there are none for this one
     */
    public static List<Entry> of(List<Path> files, SshConfig config, boolean anyPort) throws IOException {
        SshClasses.load();
        KnownHosts known = KnownHosts.read(files, config.host(), config.port(), config.hostKeyAlias());
        boolean exact = !known.keyTypes().isEmpty();
        KnownHosts chosen = !exact && (anyPort || known.hasAuthority()) ? known.onAnyPort() : known;
        if (chosen.keyTypes().isEmpty() && !chosen.hasAuthority()) {
            return List.of();
        }
        return chosen.lines().stream()
                .map(line -> new Entry(
                        line.file(),
                        line.number(),
                        exact ? known.name() : line.name(config.host()),
                        (line.isMarked(null) ? "" : "@" + line.entry().getMarker() + " ") + "* " + line.key()))
                .toList();
    }

    /**
     * Whether the files revoke this key, or have only other keys for the host.
     *
     * @param anyPort whether the lines for other ports count, if there are none for this one
     */
    public static boolean contradict(List<Path> files, SshConfig config, boolean anyPort, HostKey shown)
            throws IOException {
        SshClasses.load();
        KnownHosts known = KnownHosts.read(files, config.host(), config.port(), config.hostKeyAlias());
        KnownHosts chosen = anyPort && known.keyTypes().isEmpty() ? known.onAnyPort() : known;
        return known.onAnyPort().lines().stream()
                .filter(line -> HostKeyCheck.describe(line.key()).equals(shown))
                .findFirst()
                .map(line -> chosen.judge(line.key(), null))
                .map(verdict -> verdict instanceof KnownHosts.Changed || verdict instanceof KnownHosts.Revoked)
                .orElseGet(() -> !chosen.keyTypes().isEmpty() && !chosen.hasAuthority());
    }

    /** @param pin the value of {@code ssh_host_key} */
    public static boolean isPinned(String pin, HostKey shown) {
        SshClasses.load();
        try {
            return pin.equals(shown.fingerprint())
                    || (!pin.isBlank()
                            && HostKeyCheck.describe(PublicKeyEntry.parsePublicKeyEntry(pin))
                                    .equals(shown));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The host's name in the files. */
    public static String name(SshConfig config) {
        return Objects.requireNonNullElse(
                config.hostKeyAlias(),
                config.port() == 22 ? config.host() : "[" + config.host() + "]:" + config.port());
    }

    /** Creates a missing file and its folder, so that only the user can read them. */
    public static void create(Path file) throws IOException {
        if (!Files.exists(file)) {
            KnownHosts.open(file).close();
        }
    }

    /** @param key as {@code type base64} */
    public static void add(Path file, SshConfig config, String key) throws IOException {
        String name = name(config);
        KnownHosts.append(
                file, config.hashKnownHosts() ? KnownHosts.hash(name) : name, PublicKeyEntry.parsePublicKeyEntry(key));
    }
}
