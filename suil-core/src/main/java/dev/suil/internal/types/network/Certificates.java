package dev.suil.internal.types.network;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The first certificate in a file, and whether a key belongs to it. The host sends nothing else from the file, since it
 * may also contain the key.
 */
public final class Certificates extends BuiltInSource<Certificates.Key, Certificates.Certificate> {

    public static final Certificates INSTANCE = new Certificates();

    /** The part of a subject that marks a key which suil did not create, and so never replaces. */
    static final String FOUND_KEY = "OU=self-signed by suil";

    private static final int SECONDS_OF_A_DAY = 86_400;

    private Certificates() {
        super("certificate");
    }

    /**
     * Asks for a certificate.
     *
     * @param key the path of a key that may belong to it; empty for none
     */
    public record Key(String path, String key) implements PathKey {
        @Override
        public String toString() {
            return path;
        }
    }

    /**
     * A certificate.
     *
     * @param expires the last date on which it is valid; empty if there is no certificate
     * @param days the number of days until it expires; negative if it has expired
     * @param names the names and addresses that it covers. Addresses are in {@code InetAddress} format
     * @param hasKey whether the key belongs to it
     * @param now the time on the host, in seconds since 1970; 0 if no host was read
     */
    public record Certificate(String expires, long days, Set<String> names, boolean hasKey, Making making, long now) {

        public static final Certificate NONE = new Certificate("", -1, Set.of(), false);

        /** A certificate that suil made, with no key of something else in the way. */
        public Certificate(String expires, long days, Set<String> names, boolean hasKey) {
            this(expires, days, names, hasKey, new Making(Maker.SUIL, "", OtherKey.NONE), 0);
        }
    }

    /**
     * What decides if a certificate and its key may be replaced.
     *
     * @param issuer the name of the authority; empty for a self-signed certificate
     */
    public record Making(Maker maker, String issuer, OtherKey otherKey) {}

    /** Who made a certificate, as far as its form shows. */
    public enum Maker {
        SUIL,
        /** suil made the certificate for a key that it found. */
        SUIL_FOR_FOUND_KEY,
        OTHER
    }

    /** A key at the key's path that is not known to belong to the certificate. */
    public enum OtherKey {
        NONE,
        READABLE,
        UNREADABLE
    }

    /** The fact for the certificate at {@code path}; {@code key} is the path of its key, or empty. */
    public static Fact<Key, Certificate> of(String path, String key) {
        return new Fact<>(INSTANCE, new Key(path, key));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(Certificates.class, "certificates.sh"));
        keys.forEach(key -> script.append("suil_certificate ")
                .append(Sh.words(List.of(key.path(), key.key())))
                .append('\n'));
        return script.toString();
    }

    @Override
    public Map<Key, Certificate> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<Key, Certificate> found = new LinkedHashMap<>();
        try {
            long now = Long.parseLong(answer.next());
            for (Key key : keys) {
                byte[] certificate = Base64.getDecoder().decode(answer.next());
                String word = answer.next();
                OtherKey other = switch (word) {
                    case "yes", "no" -> OtherKey.NONE;
                    case "other" -> OtherKey.READABLE;
                    case "locked" -> OtherKey.UNREADABLE;
                    default -> throw answer.wrong();
                };
                found.put(key, certificate(certificate, now, word.equals("yes"), other));
            }
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
        answer.end();
        return found;
    }

    static Certificate certificate(byte[] bytes, long now, boolean hasKey, OtherKey other) {
        try {
            X509Certificate read = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(bytes));
            Instant end = read.getNotAfter().toInstant();
            Set<String> names = names(read.getSubjectAlternativeNames());
            String issuer =
                    isSelfSigned(read) ? "" : read.getIssuerX500Principal().getName();
            return new Certificate(
                    end.atOffset(ZoneOffset.UTC).toLocalDate().toString(),
                    Math.floorDiv(end.getEpochSecond() - now, SECONDS_OF_A_DAY),
                    names,
                    hasKey,
                    new Making(issuer.isEmpty() ? maker(read, names) : Maker.OTHER, issuer, other),
                    now);
        } catch (CertificateException e) {
            return new Certificate("", -1, Set.of(), false, new Making(Maker.SUIL, "", other), now);
        }
    }

    /** An authority can have the same name as the subject, so the signature counts too. */
    private static boolean isSelfSigned(X509Certificate certificate) {
        if (!certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** suil's subject is one of the names, and its own keys are on the curve P-256. */
    private static Maker maker(X509Certificate certificate, Set<String> names) {
        String subject = certificate.getSubjectX500Principal().getName();
        if (subject.endsWith("," + FOUND_KEY)) {
            return Maker.SUIL_FOR_FOUND_KEY;
        }
        boolean named = names.stream().anyMatch(name -> subject.equals("CN=" + commonName(name)));
        return named
                        && certificate.getPublicKey() instanceof ECPublicKey key
                        && key.getParams().getOrder().bitLength() == 256
                ? Maker.SUIL
                : Maker.OTHER;
    }

    /** The common name is limited to 64 characters, and programs do not use it any more. */
    static String commonName(String name) {
        return name.substring(0, Math.min(64, name.length()));
    }

    private static Set<String> names(@Nullable Collection<List<?>> all) {
        Set<String> names = new TreeSet<>();
        for (List<?> name : all == null ? List.<List<?>>of() : all) {
            // Names and addresses are strings. Other entries can be bytes.
            if (name.get(1) instanceof String text) {
                names.add(text.toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }

    /** Commands and services can renew a certificate at any time. */
    @Override
    public boolean dependsOnAnything() {
        return true;
    }

    @Override
    public Object shown(Certificate certificate) {
        return certificate.expires().isEmpty()
                ? "absent"
                : Map.of("expires", certificate.expires(), "names", List.copyOf(certificate.names()));
    }
}
