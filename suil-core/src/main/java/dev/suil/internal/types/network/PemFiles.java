package dev.suil.internal.types.network;

import dev.suil.internal.types.lines.TextFile;
import dev.suil.resource.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys as their files have them. */
final class PemFiles {

    private static final Pattern CERTIFICATE = Pattern.compile("(?m)^-----BEGIN CERTIFICATE-----([^-]*)-----END");
    private static final Pattern KEY = Pattern.compile("(?m)^-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-:]*)-----END");

    /** An algorithm of signatures for each one of keys. */
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;

    private PemFiles() {}

    /** The first certificate of a file in DER format; no bytes if it has none. */
    static byte[] certificate(Bytes file) {
        Matcher found = CERTIFICATE.matcher(text(file));
        try {
            return found.find() ? Base64.getMimeDecoder().decode(found.group(1)) : new byte[0];
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Whether the key belongs to another certificate. False if Java cannot read the key or the certificate. */
    static boolean keyDoesNotMatch(byte[] certificate, Bytes keyFile) {
        Matcher found = KEY.matcher(text(keyFile));
        try {
            PublicKey wanted = CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate))
                    .getPublicKey();
            String algorithm = SIGNATURES.get(wanted.getAlgorithm());
            if (algorithm == null || !found.find()) {
                return false;
            }
            String stated = found.group(1).strip();
            byte[] key = Base64.getMimeDecoder().decode(found.group(2));
            if (!stated.isEmpty() && !stated.equals(wanted.getAlgorithm())) {
                return true;
            }
            Optional<PrivateKey> own = privateKey(stated.isEmpty() ? key : inPkcs8(key, wanted));
            return own.isPresent()
                    && !(own.get().getAlgorithm().equals(wanted.getAlgorithm()) && signs(own.get(), wanted, algorithm));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<PrivateKey> privateKey(byte[] pkcs8) throws GeneralSecurityException {
        for (String algorithm : SIGNATURES.keySet()) {
            try {
                return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
            } catch (InvalidKeySpecException e) {
                // It has another algorithm.
            }
        }
        return Optional.empty();
    }

    private static boolean signs(PrivateKey key, PublicKey wanted, String algorithm) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(wanted.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(wanted);
        signature.update(wanted.getEncoded());
        try {
            return signature.verify(signed);
        } catch (SignatureException e) {
            return false; // a key of another length
        }
    }

    /** Java reads only PKCS 8: a version, the algorithm as the public key states it, and the key in its older form. */
    private static byte[] inPkcs8(byte[] key, PublicKey wanted) {
        byte[] info = wanted.getEncoded();
        int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        parts.writeBytes(new byte[] {2, 1, 0});
        parts.write(info, start, 2 + (info[start + 1] & 0x7f));
        parts.writeBytes(tagged(OCTETS, key));
        return tagged(SEQUENCE, parts.toByteArray());
    }

    private static byte[] tagged(int tag, byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(tag);
        if (content.length > 0xff) {
            bytes.write(0x82);
            bytes.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            bytes.write(0x81);
        }
        bytes.write(content.length);
        bytes.writeBytes(content);
        return bytes.toByteArray();
    }

    private static String text(Bytes file) {
        return String.join("\n", new TextFile(file).lines().lines());
    }
}
