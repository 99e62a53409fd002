package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Base64;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.config.keys.loader.pem.PKCS8PEMResourceKeyPairParser;
import org.apache.sshd.common.config.keys.loader.pem.PKCS8PrivateKeyInfo;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads private keys in OpenSSH's format or PEM, encrypted or not. They are read before they are offered. Otherwise, a
 * key that cannot be read would look like a key that the host rejects.
 */
final class PrivateKeys {

    private static final String OPENSSH = "-----BEGIN OPENSSH PRIVATE KEY-----";
    private static final String BEGIN = "-----BEGIN ENCRYPTED PRIVATE KEY-----";
    private static final String END = "-----END ENCRYPTED PRIVATE KEY-----";

    private PrivateKeys() {}

    /**
     * Reads a key.
     *
     * @param passphrase called only if the key is encrypted; returns null if there is none
     * @throws TransportException of kind KEY; its message names the problem with the file or the passphrase
     */
    static KeyPair read(Path file, Supplier<@Nullable String> passphrase) throws TransportException {
        String text;
        try {
            text = TextFiles.read(file);
        } catch (NoSuchFileException e) {
            throw bad(
                    Messages.text("PrivateKeys.missing", file),
                    file.toString().contains("$")
                            ? Messages.text("PrivateKeys.noVariables")
                            : Messages.text("PrivateKeys.keyFileHint"),
                    e);
        } catch (IOException e) {
            throw bad(
                    Messages.text("PrivateKeys.unreadable", file, e.getMessage()),
                    e instanceof TextFiles.NotUtf8Exception ? "" : Messages.text("SecretFiles.checkPermissions"),
                    e);
        }
        return parse(file.toString(), text, passphrase);
    }

    /** Like {@link #read}, for a key in memory. A failure has no cause, because that could quote the key. */
    static KeyPair of(String name, String text, Supplier<@Nullable String> passphrase) throws TransportException {
        try {
            return parse(
                    name,
                    TextFiles.plain(text).lines().map(String::strip).collect(Collectors.joining("\n", "", "\n")),
                    passphrase);
        } catch (TransportException e) {
            throw bad(String.valueOf(e.getMessage()), Messages.text("PrivateKeys.inMemoryHint"), null);
        } catch (IllegalArgumentException e) {
            throw bad(Messages.text("PrivateKeys.invalid", name), Messages.text("PrivateKeys.inMemoryHint"), null);
        }
    }

    private static KeyPair parse(String file, String text, Supplier<@Nullable String> passphrase)
            throws TransportException {
        if (isFido(text)) {
            throw bad(Messages.text("PrivateKeys.fido", file), Messages.text("PrivateKeys.fidoHint", file), null);
        }
        AtomicBoolean encrypted = new AtomicBoolean();
        AtomicBoolean given = new AtomicBoolean();
        Supplier<@Nullable String> asked = () -> {
            encrypted.set(true);
            String answer = passphrase.get();
            given.set(answer != null);
            return answer;
        };
        Exception failure = null;
        try {
            KeyPair pair = decode(file, text, asked);
            if (pair != null) {
                return pair;
            }
        } catch (IOException | GeneralSecurityException e) {
            failure = e;
        }
        if (!encrypted.get()) {
            throw bad(Messages.text("PrivateKeys.invalid", file), Messages.text("PrivateKeys.formatHint"), failure);
        }
        throw given.get()
                ? bad(
                        Messages.text("PrivateKeys.wrongPassphrase", file),
                        Messages.text("PrivateKeys.passphraseHint"),
                        failure)
                : bad(
                        Messages.text("PrivateKeys.missingPassphrase", file),
                        Messages.text("PrivateKeys.passphraseOrAgentHint"),
                        failure);
    }

    /** Whether the file only refers to a key on a FIDO device. Its type is readable even if the file is encrypted. */
    private static boolean isFido(String text) {
        int begin = text.indexOf(OPENSSH);
        int end = text.indexOf("-----END");
        if (begin < 0 || end < begin + OPENSSH.length()) {
            return false;
        }
        try {
            String content = new String(
                    Base64.getMimeDecoder().decode(text.substring(begin + OPENSSH.length(), end)),
                    StandardCharsets.ISO_8859_1);
            return content.contains("sk-ssh-ed25519@openssh.com")
                    || content.contains("sk-ecdsa-sha2-nistp256@openssh.com");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static @Nullable KeyPair decode(String file, String text, Supplier<@Nullable String> passphrase)
            throws IOException, GeneralSecurityException {
        int begin = text.indexOf(BEGIN);
        if (begin >= 0) {
            String answer = passphrase.get();
            return answer == null ? null : decrypt(text.substring(begin + BEGIN.length()), answer);
        }
        FilePasswordProvider provider = (session, resource, retry) -> retry == 0 ? passphrase.get() : null;
        Iterable<KeyPair> pairs = SecurityUtils.loadKeyPairIdentities(
                null,
                NamedResource.ofName(file),
                new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)),
                provider);
        if (pairs == null) {
            return null;
        }
        Iterator<KeyPair> each = pairs.iterator();
        return each.hasNext() ? each.next() : null;
    }

    /** Reads encrypted PKCS#8, as {@code openssl pkcs8} writes it. MINA needs Bouncy Castle for that. */
    private static KeyPair decrypt(String pem, String passphrase) throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo info;
        try {
            info = new EncryptedPrivateKeyInfo(
                    Base64.getMimeDecoder().decode(pem.substring(0, Math.max(0, pem.indexOf(END)))));
        } catch (IllegalArgumentException e) {
            throw new IOException(Messages.text("PrivateKeys.notBase64"), e);
        }
        // for PBES2, only the string form of the parameters names the algorithm: PBEWithHmacSHA256AndAES_256
        String algorithm = info.getAlgParameters() == null
                ? info.getAlgName()
                : info.getAlgParameters().toString();
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(passphrase.toCharArray())),
                info.getAlgParameters());
        byte[] plain = info.getKeySpec(cipher).getEncoded();
        return PKCS8PEMResourceKeyPairParser.INSTANCE
                .extractKeyPairs(plain, new PKCS8PrivateKeyInfo(plain))
                .iterator()
                .next();
    }

    private static TransportException bad(String message, String hint, @Nullable Throwable cause) {
        return new TransportFailure(Kind.KEY, message, hint, cause);
    }
}
