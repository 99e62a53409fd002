package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks a host key against the files of {@code RevokedHostKeys}. A file is a list of public keys, or a key revocation
 * list as in OpenSSH's {@code PROTOCOL.krl}. As in ssh, a file that cannot be read refuses every host.
 */
final class RevokedKeys {

    private static final byte[] MAGIC = "SSHKRL\n\0".getBytes(StandardCharsets.US_ASCII);

    private static final int CERTIFICATES = 1;
    private static final int KEYS = 2;
    private static final int SHA1 = 3;
    private static final int SIGNATURE = 4;
    private static final int SHA256 = 5;
    private static final int EXTENSION = 255;
    private static final int SERIAL_LIST = 0x20;
    private static final int SERIAL_RANGE = 0x21;
    private static final int SERIAL_BITMAP = 0x22;
    private static final int KEY_IDS = 0x23;
    private static final int CERTIFICATE_EXTENSION = 0x39;

    private final @Nullable OpenSshCertificate certificate;

    /** The host's key, and then that of its authority if it has a certificate. */
    private final List<byte[]> keys = new ArrayList<>();

    private RevokedKeys(PublicKey shown) {
        certificate = shown instanceof OpenSshCertificate signed ? signed : null;
        keys.add(HostKeyCheck.plain(shown).getKeyData());
        if (certificate != null) {
            keys.add(HostKeyCheck.plain(certificate.getCaPubKey()).getKeyData());
        }
    }

    /** Throws if the key, its certificate or its authority is revoked. */
    static void check(Target target, PublicKey shown) throws TransportException {
        RevokedKeys check = new RevokedKeys(shown);
        for (Path file : target.config().revokedHostKeys()) {
            try {
                if (check.isIn(file)) {
                    throw HostKeyCheck.revoked(
                            target, HostKeyCheck.plain(shown), Messages.text("RevokedKeys.place", file));
                }
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                throw new TransportFailure(
                        Kind.HOST_KEY_UNKNOWN,
                        Files.isReadable(file)
                                ? Messages.text("RevokedKeys.invalid", target.label(), file)
                                : Messages.text("RevokedKeys.unreadable", target.label(), file),
                        Messages.text("Failures.orOpenSsh", Messages.text("RevokedKeys.unreadableHint")),
                        e);
            }
        }
    }

    private boolean isIn(Path file) throws IOException, GeneralSecurityException {
        byte[] bytes = Files.readAllBytes(file);
        if (Arrays.equals(MAGIC, Arrays.copyOf(bytes, MAGIC.length))) {
            return isInKrl(new ByteArrayBuffer(bytes, MAGIC.length, bytes.length - MAGIC.length));
        }
        for (String line :
                TextFiles.readKeepingBytes(file).lines().map(String::strip).toList()) {
            if (!line.isEmpty() && !line.startsWith("#") && isAmong(keys, listed(line))) {
                return true;
            }
        }
        return false;
    }

    /** The key on a line. A certificate stands for its key. */
    private static byte[] listed(String line) throws IOException {
        PublicKeyEntry entry = PublicKeyEntry.parsePublicKeyEntry(line.replaceAll("\\s+", " "));
        if (!new ByteArrayBuffer(entry.getKeyData()).getString().equals(entry.getKeyType())) {
            throw new IOException("the key has another type than its line");
        }
        return entry.getKeyType().contains("-cert-")
                ? HostKeyCheck.plain(new ByteArrayBuffer(entry.getKeyData()).getRawPublicKey())
                        .getKeyData()
                : entry.getKeyData();
    }

    private boolean isInKrl(Buffer list) throws IOException, GeneralSecurityException {
        if (list.getInt() != 1) {
            throw new IOException("unknown format");
        }
        // the version, date and flags, a reserved string, and the comment
        list.getRawBytes(new byte[3 * Long.BYTES]);
        list.getBytes();
        list.getBytes();
        boolean found = false;
        while (list.available() > 0) {
            int type = list.getUByte();
            Buffer section = new ByteArrayBuffer(list.getBytes());
            switch (type) {
                case CERTIFICATES -> found |= hasCertificate(section);
                case KEYS -> found |= hasOneOf(section, keys);
                case SHA1 -> found |= hasOneOf(section, digests("SHA-1"));
                case SHA256 -> found |= hasOneOf(section, digests("SHA-256"));
                case SIGNATURE -> list.getBytes();
                case EXTENSION -> requireOptional(section);
                default -> throw new IOException("unknown section");
            }
        }
        return found;
    }

    private boolean hasCertificate(Buffer section) throws IOException {
        byte[] authority = section.getBytes();
        section.getBytes();
        OpenSshCertificate own = certificate;
        if (own == null || (authority.length > 0 && !Arrays.equals(authority, keys.get(1)))) {
            return false;
        }
        boolean found = false;
        while (section.available() > 0) {
            int type = section.getUByte();
            Buffer part = new ByteArrayBuffer(section.getBytes());
            switch (type) {
                case SERIAL_LIST, SERIAL_RANGE, SERIAL_BITMAP -> found |= hasSerial(type, part, own.getSerial());
                case KEY_IDS -> found |= hasOneOf(part, List.of(own.getId().getBytes(StandardCharsets.UTF_8)));
                case CERTIFICATE_EXTENSION -> requireOptional(part);
                default -> throw new IOException("unknown section");
            }
        }
        return found;
    }

    /** Serial numbers are unsigned. 0 means that the certificate has none. */
    private static boolean hasSerial(int type, Buffer part, long serial) {
        if (serial == 0) {
            return false;
        } else if (type == SERIAL_LIST) {
            while (part.available() > 0) {
                if (part.getLong() == serial) {
                    return true;
                }
            }
            return false;
        }
        long first = part.getLong();
        if (Long.compareUnsigned(serial, first) < 0) {
            return false;
        } else if (type == SERIAL_RANGE) {
            return Long.compareUnsigned(serial, part.getLong()) <= 0;
        }
        BigInteger bits = new BigInteger(1, part.getBytes());
        return Long.compareUnsigned(serial - first, bits.bitLength()) < 0 && bits.testBit((int) (serial - first));
    }

    private static void requireOptional(Buffer extension) throws IOException {
        extension.getString();
        if (extension.getBoolean()) {
            throw new IOException("unknown critical extension");
        }
    }

    private List<byte[]> digests(String algorithm) throws GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance(algorithm);
        return keys.stream().map(digest::digest).toList();
    }

    private static boolean hasOneOf(Buffer strings, List<byte[]> wanted) {
        while (strings.available() > 0) {
            if (isAmong(wanted, strings.getBytes())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAmong(List<byte[]> all, byte[] one) {
        return all.stream().anyMatch(each -> Arrays.equals(each, one));
    }
}
