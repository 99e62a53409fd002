package dev.suil.internal.types.database;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.Base64;

/**
 * The hash of MariaDB's ed25519 login: a public key of RFC 8032 whose secret is the password. Java's own Ed25519
 * accepts only secrets of 32 bytes.
 */
final class Ed25519Hash {

    private static final int BYTES = 32;
    private static final BigInteger PRIME = ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));
    private static final BigInteger D = divided(BigInteger.valueOf(-121_665), BigInteger.valueOf(121_666));
    private static final Point BASE = new Point(
            new BigInteger("216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d608f25d51a", 16),
            divided(BigInteger.valueOf(4), BigInteger.valueOf(5)));

    private record Point(BigInteger x, BigInteger y) {
        Point plus(Point other) {
            BigInteger xs = x.multiply(other.x);
            BigInteger ys = y.multiply(other.y);
            BigInteger product = D.multiply(xs).multiply(ys).mod(PRIME);
            return new Point(
                    divided(x.multiply(other.y).add(y.multiply(other.x)), ONE.add(product)),
                    divided(ys.add(xs), ONE.subtract(product)));
        }
    }

    private Ed25519Hash() {}

    /** @param digest the SHA-512 of the password */
    static String of(byte[] digest) {
        Point key = BASE; // bit 254 of the scalar is always set, and the lowest three never are
        for (int bit = 253; bit >= 0; bit--) {
            key = key.plus(key);
            if (bit >= 3 && ((digest[bit / 8] >> (bit % 8)) & 1) == 1) {
                key = key.plus(BASE);
            }
        }
        BigInteger number = key.y().or((key.x().testBit(0) ? ONE : ZERO).shiftLeft(255));
        byte[] littleEndian = new byte[BYTES];
        for (int i = 0; i < BYTES; i++) {
            littleEndian[i] = number.shiftRight(8 * i).byteValue();
        }
        return Base64.getEncoder().withoutPadding().encodeToString(littleEndian);
    }

    private static BigInteger divided(BigInteger number, BigInteger by) {
        return number.multiply(by.modInverse(PRIME)).mod(PRIME);
    }
}
