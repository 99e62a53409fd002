package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.resource.Bytes;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Passwords as database servers store them. suil computes the hash, so no server, log or process gets the password itself.
 * The server only sends a digest of its hash, with the salt, which is enough to compare them.
 */
final class DatabasePassword {

    private static final int ROUNDS = 4096;

    private static final Pattern POSTGRESQL_HASH = Pattern.compile(
            "SCRAM-SHA-256\\$(\\d{1,6}:[A-Za-z0-9+/=]+)\\$[A-Za-z0-9+/=]+:[A-Za-z0-9+/=]+|md5[0-9a-f]{32}");

    private static final Pattern MARIADB_HASH = Pattern.compile("[*][0-9A-F]{40}");

    /**
     * Characters that PostgreSQL clients may normalize before hashing a password: spaces, invisible characters and
     * combining characters.
     */
    private static final Pattern CHANGEABLE = Pattern.compile("[\\p{C}\\p{Z}\\p{Mn}&&[^ ]]");

    private DatabasePassword() {}

    /** Checks a password for PostgreSQL. */
    static void checkPostgresql(Bytes password) {
        String text = text(password);
        if (!Normalizer.isNormalized(text, Normalizer.Form.NFKC)
                || CHANGEABLE.matcher(text).find()) {
            throw new BadResource(Messages.text("DatabasePassword.unsafeCharacter"));
        }
    }

    /** The hash to store in PostgreSQL; empty if {@code role} already has this password. */
    static Optional<String> postgresql(Bytes password, String name, Entry role) {
        String text = text(password);
        if (POSTGRESQL_HASH.matcher(text).matches()) {
            return unlessStored(text, role);
        }
        String salt = role.get("salt");
        if (salt.matches("\\d{1,6}:.+")) {
            int colon = salt.indexOf(':');
            byte[] decoded = Base64.getDecoder().decode(salt.substring(colon + 1));
            if (unlessStored(scram(text, decoded, Integer.parseInt(salt.substring(0, colon))), role)
                    .isEmpty()) {
                return Optional.empty();
            }
        }
        // Not random, so that a reviewed plan can be compared with the next one. No other server has this seed.
        String unique = Bytes.of(String.join("\0", role.get("seed"), name, role.get("digest")))
                .sha256();
        return Optional.of(scram(text, HexFormat.of().parseHex(unique.substring(0, 32)), ROUNDS));
    }

    /** The hash to store in MariaDB, for the user's login method; empty if {@code user} already has this password. */
    static Optional<String> mariadb(Bytes password, Entry user) {
        String text = text(password);
        try {
            if (MARIADB_HASH.matcher(text).matches()) {
                return unlessStored(text, user);
            } else if (user.get("plugin").equals("ed25519")) {
                return unlessStored(
                        Ed25519Hash.of(MessageDigest.getInstance("SHA-512").digest(password.toArray())), user);
            }
            MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
            String hash = HexFormat.of().formatHex(sha1.digest(sha1.digest(password.toArray())));
            return unlessStored("*" + hash.toUpperCase(Locale.ROOT), user);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has SHA-1 and SHA-512", e);
        }
    }

    /** Predicts {@code entry} after the server has stored {@code hash}. */
    static Entry stored(Entry entry, String hash) {
        Matcher scram = POSTGRESQL_HASH.matcher(hash);
        boolean salted = scram.matches() && scram.group(1) != null;
        return entry.with("digest", Set.of(Bytes.of(hash).sha256()))
                .with("salt", salted ? Set.of(scram.group(1)) : Set.of());
    }

    private static Optional<String> unlessStored(String hash, Entry entry) {
        return Bytes.of(hash).sha256().equals(entry.get("digest")) ? Optional.empty() : Optional.of(hash);
    }

    /** The RFC 5802 verifier, in the form that PostgreSQL stores. */
    private static String scram(String password, byte[] salt, int rounds) {
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, rounds, 256))
                    .getEncoded();
            byte[] storedKey = MessageDigest.getInstance("SHA-256").digest(hmac(salted, "Client Key"));
            Base64.Encoder base64 = Base64.getEncoder();
            return "SCRAM-SHA-256$" + rounds + ":" + base64.encodeToString(salt) + "$"
                    + base64.encodeToString(storedKey) + ":" + base64.encodeToString(hmac(salted, "Server Key"));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("Java has these algorithms", e);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(Bytes password) {
        return new String(password.toArray(), StandardCharsets.UTF_8);
    }
}
