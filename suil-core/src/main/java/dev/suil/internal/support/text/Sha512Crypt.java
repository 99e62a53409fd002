package dev.suil.internal.support.text;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The password hash {@code $6$} of crypt(3), with its default of 5000 rounds. */
public final class Sha512Crypt {

    private static final String DIGITS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final int ROUNDS = 5000;
    private static final int LONGEST_SALT = 16;

    private Sha512Crypt() {}

    /** Whether {@code salt} has only the characters that a hash can hold. Only its first 16 are used. */
    public static boolean isSalt(String salt) {
        return salt.matches("[./0-9A-Za-z]+");
    }

    public static String hash(String password, String salt) {
        String used = salt.substring(0, Math.min(salt.length(), LONGEST_SALT));
        byte[] sum = sum(password.getBytes(StandardCharsets.UTF_8), used.getBytes(StandardCharsets.UTF_8));
        StringBuilder text = new StringBuilder("$6$" + used + "$");
        for (int i = 0; i < 21; i++) {
            int bits = 0;
            for (int j = 0; j < 3; j++) {
                bits = (bits << 8) | (sum[i + 21 * ((i + j) % 3)] & 0xff);
            }
            append(text, bits, 4);
        }
        append(text, sum[63] & 0xff, 2);
        return text.toString();
    }

    private static byte[] sum(byte[] password, byte[] salt) {
        MessageDigest digest = sha512();
        digest.update(password);
        digest.update(salt);
        byte[] other = digest.digest(password);
        digest.update(password);
        digest.update(salt);
        digest.update(cycled(other, password.length));
        for (int bits = password.length; bits > 0; bits >>= 1) {
            digest.update(bits % 2 == 1 ? other : password);
        }
        byte[] sum = digest.digest();
        byte[] secret = cycled(repeated(password, password.length), password.length);
        byte[] spice = cycled(repeated(salt, 16 + (sum[0] & 0xff)), salt.length);
        for (int round = 0; round < ROUNDS; round++) {
            digest.update(round % 2 == 1 ? secret : sum);
            if (round % 3 != 0) {
                digest.update(spice);
            }
            if (round % 7 != 0) {
                digest.update(secret);
            }
            sum = digest.digest(round % 2 == 1 ? sum : secret);
        }
        return sum;
    }

    private static byte[] repeated(byte[] bytes, int times) {
        MessageDigest digest = sha512();
        for (int i = 0; i < times; i++) {
            digest.update(bytes);
        }
        return digest.digest();
    }

    private static byte[] cycled(byte[] bytes, int length) {
        byte[] all = new byte[length];
        for (int i = 0; i < length; i++) {
            all[i] = bytes[i % bytes.length];
        }
        return all;
    }

    private static void append(StringBuilder text, int bits, int digits) {
        for (int i = 0; i < digits; i++) {
            text.append(DIGITS.charAt((bits >> (6 * i)) & 63));
        }
    }

    private static MessageDigest sha512() {
        try {
            return MessageDigest.getInstance("SHA-512");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-512", e);
        }
    }
}
