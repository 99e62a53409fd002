package dev.suil.internal.types.packages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;

/** Public OpenPGP keys that verify repositories. */
final class PublicKeys {

    private static final String BEGIN = "-----BEGIN PGP PUBLIC KEY BLOCK-----";
    private static final String END = "-----END PGP PUBLIC KEY BLOCK-----";

    private PublicKeys() {}

    /** True if {@code text} starts like an armored key. */
    static boolean areArmoured(String text) {
        return text.stripLeading().startsWith(BEGIN);
    }

    /**
     * Returns {@code keys} in armored form, with a trailing line break. Keys that are already armored are unchanged.
     */
    static String armored(byte[] keys) {
        String text = new String(keys, ISO_8859_1);
        if (areArmoured(text)) {
            return text.strip() + "\n";
        }
        Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
        byte[] sum = {(byte) (crc24(keys) >> 16), (byte) (crc24(keys) >> 8), (byte) crc24(keys)};
        return BEGIN + "\n\n" + lines.encodeToString(keys) + "\n="
                + Base64.getEncoder().encodeToString(sum) + "\n" + END + "\n";
    }

    /** The checksum at the end of an armored key: RFC 4880, 6.1. */
    private static int crc24(byte[] bytes) {
        int crc = 0xB704CE;
        for (byte b : bytes) {
            crc ^= (b & 0xFF) << 16;
            for (int bit = 0; bit < 8; bit++) {
                crc <<= 1;
                if ((crc & 0x1000000) != 0) {
                    crc ^= 0x1864CFB;
                }
            }
        }
        return crc & 0xFFFFFF;
    }
}
