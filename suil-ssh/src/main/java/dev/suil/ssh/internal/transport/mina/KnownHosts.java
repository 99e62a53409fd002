package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.sshd.client.config.hosts.KnownHostEntry;
import org.apache.sshd.client.config.hosts.KnownHostHashValue;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.common.digest.DigestUtils;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The {@code known_hosts} entries for one host. MINA parses each line. Its own verifier cannot be used: it reports no
 * line numbers, reads one file only, and does not apply {@code *} to ports other than 22.
 *
 * @param name the host's name in the files: {@code host} or {@code [host]:port}
 * @param lines the lines that match the host, including its port if that is not 22
 */
record KnownHosts(String name, List<Line> lines, List<Line> withoutPort, List<Line> otherPorts) {

    /** Stands for the file of the lines that a program has given. */
    static final Path GIVEN = Path.of("withKnownHosts");

    private static final String AUTHORITY = "cert-authority";
    private static final String REVOKED = "revoked";
    /**
     * Matches {@code [host]:port}, except for port 22: OpenSSH never writes that port, so {@code [web]:22} is a
     * different name than {@code web}.
     */
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.+)]:((?!22$)\\d{1,5})");

    /** A line that matches the host. */
    record Line(Path file, int number, KnownHostEntry entry) {

        PublicKeyEntry key() {
            PublicKeyEntry key = entry.getKeyEntry();
            return new PublicKeyEntry(key.getKeyType(), key.getKeyData());
        }

        boolean isMarked(@Nullable String marker) {
            return Objects.equals(entry.getMarker(), marker);
        }

        String place() {
            return file + ":" + number;
        }

        /** The first name on the line; {@code host} if it is hashed. */
        String name(String host) {
            return entry.getHashedEntry() != null
                    ? host
                    : entry.getConfigLine().strip().split("[\\s,]", 2)[0];
        }
    }

    /** The result of a host key check. */
    sealed interface Verdict {}

    /** The key is the host's key. */
    record Known() implements Verdict {}

    /** No line matches the host. */
    record Unknown() implements Verdict {}

    /** The line {@code known} lists a different key for the host. */
    record Changed(Line known) implements Verdict {}

    /** The line {@code by} marks the key as revoked. */
    record Revoked(Line by) implements Verdict {}

    /**
     * Reads the lines that match the host. Files that do not exist are skipped.
     *
     * @param alias the name to look for instead of host and port; null for none
     * @throws IOException if a file exists but cannot be read
     */
    static KnownHosts read(List<Path> files, String host, int port, @Nullable String alias) throws IOException {
        return read(files, "", host, port, alias);
    }

    /** @param given more lines, from the program */
    static KnownHosts read(List<Path> files, String given, String host, int port, @Nullable String alias)
            throws IOException {
        Map<Path, String> texts = new LinkedHashMap<>(Map.of(GIVEN, given));
        for (Path file : files) {
            if (Files.exists(file)) {
                texts.put(file, TextFiles.readKeepingBytes(file));
            }
        }
        String name = alias != null ? alias : KnownHostHashValue.createHostPattern(host, port);
        List<Line> lines = new ArrayList<>();
        List<Line> withoutPort = new ArrayList<>();
        List<Line> otherPorts = new ArrayList<>();
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            Path file = text.getKey();
            List<String> all = text.getValue().lines().toList();
            for (int i = 0; i < all.size(); i++) {
                Optional<KnownHostEntry> entry = parse(all.get(i));
                if (entry.isPresent() && isAbout(entry.get(), name)) {
                    lines.add(new Line(file, i + 1, entry.get()));
                } else if (entry.isPresent() && alias == null && isAbout(entry.get(), host)) {
                    withoutPort.add(new Line(file, i + 1, entry.get()));
                } else if (entry.isPresent() && alias == null && isAboutAnyPort(entry.get(), host)) {
                    otherPorts.add(new Line(file, i + 1, entry.get()));
                }
            }
        }
        return new KnownHosts(name, lines, withoutPort, otherPorts);
    }

    /**
     * Parses a line. Returns empty if OpenSSH would skip it: a comment, an unknown marker, or a truncated or invalid
     * key.
     */
    private static Optional<KnownHostEntry> parse(String line) {
        try {
            KnownHostEntry entry = KnownHostEntry.parseKnownHostEntry(line);
            if (entry == null
                    || !(entry.getMarker() == null || Set.of(AUTHORITY, REVOKED).contains(entry.getMarker()))) {
                return Optional.empty();
            }
            ByteArrayBuffer key = new ByteArrayBuffer(entry.getKeyEntry().getKeyData());
            boolean whole = key.getString().equals(entry.getKeyEntry().getKeyType()) && key.available() > 0;
            return whole ? Optional.of(entry) : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Whether the line matches the host. As in OpenSSH, {@code *} also matches {@code [host]:port}. */
    private static boolean isAbout(KnownHostEntry entry, String name) {
        String plain = name.toLowerCase(Locale.ROOT);
        Matcher port = WITH_PORT.matcher(plain);
        return entry.isHostMatch(plain, SshConstants.DEFAULT_PORT)
                || (port.matches() && entry.isHostMatch(port.group(1), Integer.parseInt(port.group(2))));
    }

    /** Whether the line names the host with a port. A hashed line does not show its port, so it never does. */
    private static boolean isAboutAnyPort(KnownHostEntry entry, String host) {
        return entry.getHashedEntry() == null
                && entry.getPatterns().stream()
                        .anyMatch(name -> name.getPort() > 0 && entry.isHostMatch(host, name.getPort()));
    }

    /** Returns these entries, and those of {@code more} that match the host. */
    KnownHosts with(Path source, List<String> more) {
        List<Line> all = new ArrayList<>(lines);
        for (int i = 0; i < more.size(); i++) {
            Optional<KnownHostEntry> entry = parse(more.get(i));
            if (entry.isPresent() && isAbout(entry.get(), name)) {
                all.add(new Line(source, i + 1, entry.get()));
            }
        }
        return new KnownHosts(name, all, withoutPort, otherPorts);
    }

    /** Returns the entries as if those of all ports were for this one. */
    KnownHosts onAnyPort() {
        List<Line> all =
                Stream.of(lines, withoutPort, otherPorts).flatMap(List::stream).toList();
        return new KnownHosts(name, all, List.of(), List.of());
    }

    /** The types of the host's known keys, in file order. */
    List<String> keyTypes() {
        return lines.stream()
                .filter(line -> line.isMarked(null))
                .map(line -> line.key().getKeyType())
                .distinct()
                .toList();
    }

    /** Whether there is a certificate authority for the host. */
    boolean hasAuthority() {
        return Stream.concat(lines.stream(), withoutPort.stream()).anyMatch(line -> line.isMarked(AUTHORITY));
    }

    /** Whether this key is a certificate authority for the host. */
    boolean trusts(PublicKeyEntry authority) {
        return Stream.concat(lines.stream(), withoutPort.stream())
                .anyMatch(line -> line.isMarked(AUTHORITY) && line.key().equals(authority));
    }

    /**
     * Checks the key that a host presents.
     *
     * @param authority the key that signed it, if it is a certificate; the signature is not checked here
     */
    Verdict judge(PublicKeyEntry key, @Nullable PublicKeyEntry authority) {
        Optional<Line> revoked = lines.stream()
                .filter(line -> line.isMarked(REVOKED))
                .filter(line -> line.key().equals(key) || line.key().equals(authority))
                .findFirst();
        if (revoked.isPresent()) {
            return new Revoked(revoked.get());
        }
        // as in ssh, an entry without a port applies to all of the host's ports
        if (knows(lines, key, authority) || knows(withoutPort, key, authority)) {
            return new Known();
        }
        Optional<Line> other = lines.stream()
                .filter(line -> line.isMarked(null))
                // prefer the key of the same type: it was replaced, but the host may still have its keys of other types
                .min(Comparator.comparing(line -> !line.key().getKeyType().equals(key.getKeyType())));
        return other.<Verdict>map(Changed::new).orElseGet(Unknown::new);
    }

    private static boolean knows(List<Line> among, PublicKeyEntry key, @Nullable PublicKeyEntry authority) {
        return among.stream()
                .anyMatch(line -> (line.isMarked(null) && line.key().equals(key))
                        || (line.isMarked(AUTHORITY) && line.key().equals(authority)));
    }

    /** The fingerprint as OpenSSH shows it: {@code SHA256:} and the digest in base64 without padding. */
    static String fingerprint(PublicKeyEntry key) {
        try {
            return DigestUtils.getFingerPrint(BuiltinDigests.sha256, key.getKeyData());
        } catch (Exception e) {
            throw new IllegalStateException("SHA-256 is missing", e);
        }
    }

    /** Hashes a name with a new salt, as ssh does if {@code HashKnownHosts} is set. */
    static String hash(String name) {
        byte[] salt = new byte[20];
        new SecureRandom().nextBytes(salt);
        KnownHostHashValue value = new KnownHostHashValue();
        value.setSaltValue(salt);
        try {
            value.setDigestValue(KnownHostHashValue.calculateHashValue(
                    name.toLowerCase(Locale.ROOT), SshConstants.DEFAULT_PORT, value.getDigester(), salt));
        } catch (Exception e) {
            throw new IllegalStateException("HMAC-SHA1 is missing", e);
        }
        return value.toString();
    }

    /**
     * Adds a line. MINA's verifier cannot be used: it makes the file world-readable, and if two processes write at the
     * same time, it can interleave their lines.
     */
    static synchronized void append(Path file, String host, PublicKeyEntry key) throws IOException {
        try (FileChannel channel = open(file);
                var exclusive = channel.lock()) {
            long end = channel.size();
            ByteBuffer last = ByteBuffer.allocate(1);
            boolean insideLine = end > 0 && channel.read(last, end - 1) == 1 && last.get(0) != '\n';
            String line = (insideLine ? "\n" : "") + host + " " + key + "\n";
            ByteBuffer bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
            channel.position(end);
            while (exclusive.isValid() && bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    /** Opens a file for writing. If it is new, only the user can read it and a new folder for it. */
    static FileChannel open(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
}
