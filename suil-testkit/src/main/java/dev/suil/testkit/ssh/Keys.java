package dev.suil.testkit.ssh;

import dev.suil.ssh.internal.transport.mina.SshClasses;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;

/** Creates, reads and writes keys for tests. */
final class Keys {

    private Keys() {}

    static KeyPair generate() {
        SshClasses.load();
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK that suil runs on has Ed25519", e);
        }
    }

    /** Writes a private key in OpenSSH's format. Only the owner can read the file. */
    static void write(KeyPair pair, Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "test", null, bytes);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(file, bytes.toByteArray());
    }

    /** Parses an {@code authorized_keys} line. */
    static PublicKey parse(String line) throws IOException {
        try {
            return AuthorizedKeyEntry.parseAuthorizedKeyEntry(line).resolvePublicKey(null, null);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Formats a {@code known_hosts} line. */
    static String knownHost(String host, PublicKey key) {
        return host + " " + PublicKeyEntry.toString(key) + "\n";
    }
}
