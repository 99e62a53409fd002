package dev.suil.internal.types.network;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.network.Certificates.Certificate;
import dev.suil.internal.types.network.Certificates.Maker;
import dev.suil.internal.types.network.Certificates.Making;
import dev.suil.internal.types.network.Certificates.OtherKey;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class CertificateCases implements TypeCases {

    /** Valid until 2027-12-22. */
    private static final String CERTIFICATE =
            "MIIBozCCAUqgAwIBAgIURJZJNyUHqcg1M2Uiooe9Dzu1ytUwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBYTAeFw0yNjEy"
                    + "MjIwMzUxNTZaFw0yNzEyMjIwMzUxNTZaMAwxCjAIBgNVBAMMAWEwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATUrX4r"
                    + "/I1wWbgh6+5hBl1tG7j0YpvQAik/RJbI+gkePlyQDffNg1lR97ZeacykOBLEqDSWyI2KmaIJO5Dcmc19o4GJMIGGMB0G"
                    + "A1UdDgQWBBSNa7XlLhP66ccnY5nCR+/KQ0zOUDAfBgNVHSMEGDAWgBSNa7XlLhP66ccnY5nCR+/KQ0zOUDAPBgNVHRMB"
                    + "Af8EBTADAQH/MDMGA1UdEQQsMCqCEFNpdGUuZXhhbXBsZS5jb22HBMAAAgGHECABDbgAAAAAAAAAAAAAAAEwCgYIKoZI"
                    + "zj0EAwIDRwAwRAIgUMGGybyunFGfP/JJ31cZXYiPdCO+MIKqf2ZS8nvOymECIDppezFyinsc3pJKDHLLssmejg6yJirl"
                    + "mlHc2eujkxI8";

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "certificate",
                        List.of("/etc/ssl/site.pem"),
                        Map.of(),
                        List.of(new CertificateCheck("/etc/ssl/site.pem", 30, null))),
                new Good(
                        "certificate",
                        List.of("/a.pem"),
                        Map.of(
                                "self_signed",
                                List.of("WWW.example.com", "2001:db8::1"),
                                "key",
                                "/a.key",
                                "mode",
                                "640"),
                        List.of(new SelfSignedCertificate(
                                "/a.pem",
                                "/a.key",
                                List.of("www.example.com", "2001:db8:0:0:0:0:0:1"),
                                30,
                                365,
                                new Attributes(null, null, "0640")))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("certificate", "/a", Map.of("owner", "b"), "only for a self_signed certificate"),
                new Bad("certificate", "/a", Map.of("self_signed", "x"), "needs a key"),
                new Bad("certificate", "/a", Map.of("self_signed", "x", "key", "/a"), "in another file"),
                new Bad("certificate", "/a", Map.of("self_signed", "a b", "key", "/b"), "names such as"),
                new Bad(
                        "certificate",
                        "/a",
                        Map.of("self_signed", "x", "key", "/b", "valid_days", "30"),
                        "must be more than days"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                certificate(
                        "certificate that is valid for long enough",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), true),
                        List.of(),
                        List.of()),
                certificate(
                        "certificate that expires soon, for other names",
                        new Certificate("2027-01-30", 29, Set.of("a", "c"), true),
                        List.of("expires: 2027-01-30 -> in 365 days", "names: a, c -> a, b"),
                        List.of("create the certificate /etc/a.pem")),
                certificate(
                        "certificate with another key",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), false),
                        List.of("key: another -> of this certificate"),
                        List.of("create the certificate /etc/a.pem")),
                certificate(
                        "certificate whose key has another mode",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), true),
                        "0640",
                        List.of("mode: 0600 -> 0640"),
                        List.of("set attributes of /etc/a.key")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        Certificate none = new Certificate("", -1, Set.of(), false, Certificate.NONE.making(), 1829447515);
        return List.of(new Sample<>(
                Certificates.INSTANCE,
                List.of(
                        new Certificates.Key("/a", "/b"),
                        new Certificates.Key("/c", ""),
                        new Certificates.Key("/d", "")),
                "1829447515\n" + CERTIFICATE + "\nyes\n\nno\nYWJj\nno\n",
                Map.of(
                        new Certificates.Key("/a", "/b"),
                        new Certificates.Certificate(
                                "2027-12-22",
                                0,
                                Set.of("site.example.com", "192.0.2.1", "2001:db8:0:0:0:0:0:1"),
                                true,
                                new Making(Maker.OTHER, "", OtherKey.NONE),
                                1829447515),
                        new Certificates.Key("/c", ""),
                        none,
                        new Certificates.Key("/d", ""),
                        none)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new CertificateCheck("/etc/site.pem", 30, null),
                        "it must be valid for 30 more days, but there is no certificate",
                        file("/etc/site.pem", Attributes.ANY)),
                new Mistake(
                        new SelfSignedCertificate("/etc/a.pem", "/etc/a.key", List.of("a"), 1, 2, Attributes.ANY),
                        "openssl is not installed",
                        file("/usr/bin/openssl", Attributes.ANY)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof Certificates) {
            return Certificates.Certificate.NONE;
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new CertificateCheck("/etc/x", 30, null),
                new SelfSignedCertificate(
                        "/etc/x", "/etc/y", List.of("a"), 30, 60, new Attributes("ann", null, "0600")));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Certificates) {
            return Arbitraries.of(
                    Certificate.NONE,
                    new Certificate("2027-01-01", 10, Set.of("a"), true),
                    new Certificate("2027-01-01", 40, Set.of("a"), true),
                    new Certificate("2027-01-01", 40, Set.of("a"), false),
                    new Certificate("2027-01-01", 40, Set.of("b"), true));
        }
        return null;
    }

    private static Case certificate(String name, Certificate is, List<String> changes, List<String> operations) {
        return certificate(name, is, null, changes, operations);
    }

    private static Case certificate(
            String name, Certificate is, @Nullable String mode, List<String> changes, List<String> operations) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(file("/etc/a.pem", regular(0644, "")));
        facts.putAll(file("/etc/a.key", regular(0600, "")));
        facts.put(Certificates.of("/etc/a.pem", "/etc/a.key"), is);
        Attributes attributes = new Attributes(null, null, mode);
        return new Case(
                name,
                new SelfSignedCertificate("/etc/a.pem", "/etc/a.key", List.of("b", "a"), 30, 365, attributes),
                facts,
                changes,
                operations);
    }
}
