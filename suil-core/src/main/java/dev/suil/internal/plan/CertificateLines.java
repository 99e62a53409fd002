package dev.suil.internal.plan;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a file of certificates for a diff: their names, their issuers and their expiry. */
final class CertificateLines {
    private static final Pattern ONLY_CERTIFICATES =
            Pattern.compile("(?:\\s*+-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----)++\\s*+");

    private CertificateLines() {}

    /** Empty if the lines have anything but valid certificates, which a description would hide. */
    static Optional<List<String>> of(List<String> lines) {
        if (lines.isEmpty()) {
            return Optional.of(lines);
        }
        String text = String.join("\n", lines);
        if (!ONLY_CERTIFICATES.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            List<String> described = new ArrayList<>();
            for (Certificate one : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)))) {
                described.addAll(describe((X509Certificate) one));
            }
            return Optional.of(described);
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    private static List<String> describe(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> others = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        String names = others.stream()
                .map(name -> name.get(1))
                .filter(String.class::isInstance)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return Stream.of(
                        Messages.text(
                                "CertificateLines.names",
                                names.isEmpty()
                                        ? certificate.getSubjectX500Principal().getName()
                                        : names),
                        "  "
                                + Messages.text(
                                        "CertificateLines.issuer",
                                        certificate.getIssuerX500Principal().getName()),
                        "  "
                                + Messages.text(
                                        "CertificateLines.expiry",
                                        certificate.getNotAfter().toInstant()),
                        "  sha256:" + Bytes.of(certificate.getEncoded()).sha256())
                .map(line -> line.replaceAll("\\p{Cntrl}", "?"))
                .toList();
    }
}
