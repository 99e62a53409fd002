package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretValue;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts Ansible Vault data and re-encrypts it for suil. Plain text is kept only in memory. */
public final class Vault {

    /** Decrypts and encrypts nothing. */
    public static final Vault LOCKED = new Vault(List.of(), Optional.empty());

    private static final String START = "$ANSIBLE_VAULT;";
    private static final int ROUNDS = 10_000;
    private static final int KEY = 32;
    private static final int BLOCK = 16;

    private final List<String> passwords;
    private final Optional<Recipients> recipients;

    /**
     * @param passwords the passwords to try
     * @param recipients the keys to encrypt to; required if there are passwords
     */
    public Vault(List<String> passwords, Optional<Recipients> recipients) {
        this.passwords = List.copyOf(passwords);
        this.recipients = recipients;
    }

    /** Whether {@code text} is a value or a file that Ansible Vault encrypted. */
    static boolean isEncrypted(String text) {
        return text.startsWith(START);
    }

    /** Decrypts {@code text}; empty if no password works. */
    Optional<byte[]> decrypt(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        String[] header = lines.get(0).split(";");
        if (header.length < 3 || !header[2].equals("AES256")) {
            return Optional.empty();
        }
        try {
            String body = String.join("", lines.subList(1, lines.size()));
            // The content is hex-encoded twice: first each of its three lines, then as a whole.
            List<byte[]> parts = new String(HexFormat.of().parseHex(body), StandardCharsets.US_ASCII)
                    .lines()
                    .map(HexFormat.of()::parseHex)
                    .toList();
            if (parts.size() == 3) {
                for (String password : passwords) {
                    Optional<byte[]> plain = decrypt(password, parts.get(0), parts.get(1), parts.get(2));
                    if (plain.isPresent()) {
                        return plain;
                    }
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the data is corrupt
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot decrypt Ansible Vault", e);
        }
    }

    private static Optional<byte[]> decrypt(String password, byte[] salt, byte[] mac, byte[] ciphertext)
            throws GeneralSecurityException {
        byte[] keys = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ROUNDS, (2 * KEY + BLOCK) * 8))
                .getEncoded();
        Mac check = Mac.getInstance("HmacSHA256");
        check.init(new SecretKeySpec(keys, KEY, KEY, "HmacSHA256"));
        if (!MessageDigest.isEqual(check.doFinal(ciphertext), mac)) {
            return Optional.empty();
        }
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE, new SecretKeySpec(keys, 0, KEY, "AES"), new IvParameterSpec(keys, 2 * KEY, BLOCK));
        byte[] padded = cipher.doFinal(ciphertext);
        return Optional.of(Arrays.copyOf(padded, padded.length - padded[padded.length - 1]));
    }

    /** Encrypts a value for suil; empty if there are no keys to encrypt to. */
    Optional<Secret> encrypt(byte[] plain, Origin place) {
        return recipients.map(keys -> SecretValue.of(Age.encrypt(plain, keys), place));
    }
}
