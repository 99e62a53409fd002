package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.cipher.Cipher;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.kex.KeyExchangeFactory;
import org.apache.sshd.common.mac.BuiltinMacs;
import org.apache.sshd.common.mac.Mac;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.common.signature.Signature;

/**
 * The algorithms that suil offers, best first. The list is fixed, because MINA takes longer to find out what a JDK
 * supports than to connect. Every JDK has all of them. None uses SHA-1 or CBC.
 */
final class Algorithms {

    /** What the name of an algorithm for certificates has in addition. */
    static final String CERTIFIED = "-cert-v01@openssh.com";

    private Algorithms() {}

    /** Elliptic curves come first: they are fast and need no group negotiation. */
    static List<KeyExchangeFactory> keyExchanges() {
        return List.of(
                        BuiltinDHFactories.curve25519,
                        BuiltinDHFactories.curve25519_libssh,
                        BuiltinDHFactories.ecdhp256,
                        BuiltinDHFactories.ecdhp384,
                        BuiltinDHFactories.ecdhp521,
                        BuiltinDHFactories.dhg16_512,
                        BuiltinDHFactories.dhg14_256)
                .stream()
                .map(ClientBuilder.DH2KEX)
                .toList();
    }

    /** AES comes first, because the JDK and the processor accelerate it. */
    static List<NamedFactory<Cipher>> ciphers() {
        return List.of(
                BuiltinCiphers.aes128gcm,
                BuiltinCiphers.aes256gcm,
                BuiltinCiphers.aes128ctr,
                BuiltinCiphers.aes256ctr,
                BuiltinCiphers.cc20p1305_openssh);
    }

    static List<NamedFactory<Mac>> macs() {
        return List.of(
                BuiltinMacs.hmacsha256etm, BuiltinMacs.hmacsha512etm, BuiltinMacs.hmacsha256, BuiltinMacs.hmacsha512);
    }

    static List<NamedFactory<Signature>> signatures() {
        return List.of(
                BuiltinSignatures.ed25519,
                BuiltinSignatures.nistp256,
                BuiltinSignatures.nistp384,
                BuiltinSignatures.nistp521,
                BuiltinSignatures.rsaSHA512,
                BuiltinSignatures.rsaSHA256);
    }

    /** The certificate variants of the signature algorithms. */
    static List<NamedFactory<Signature>> certificates() {
        return List.of(
                BuiltinSignatures.ed25519_cert,
                BuiltinSignatures.nistp256_cert,
                BuiltinSignatures.nistp384_cert,
                BuiltinSignatures.nistp521_cert,
                BuiltinSignatures.rsaSHA512_cert,
                BuiltinSignatures.rsaSHA256_cert);
    }

    /** The algorithms of users' keys and of certificate authorities. Only an agent can sign with a FIDO key. */
    static List<NamedFactory<Signature>> allSignatures() {
        List<NamedFactory<Signature>> all = new ArrayList<>(signatures());
        all.addAll(certificates());
        all.add(BuiltinSignatures.sk_ssh_ed25519);
        all.add(BuiltinSignatures.sk_ecdsa_sha2_nistp256);
        return all;
    }

    /** Those of {@code all} that an option of the ssh configuration allows, in a new list. */
    static <T extends NamedResource> List<T> allowed(Target target, String option, List<T> all) {
        String keyword = option.toLowerCase(Locale.ROOT);
        List<T> allowed = new ArrayList<>();
        for (T algorithm : all) {
            if (target.config().allows(keyword, algorithm.getName())) {
                allowed.add(algorithm);
            }
        }
        return allowed;
    }

    /** Like {@link #allowed}, but throws if there are none. */
    static <T extends NamedResource> List<T> required(Target target, String option, List<T> all)
            throws TransportException {
        List<T> allowed = allowed(target, option, all);
        if (allowed.isEmpty()) {
            throw Failures.noAlgorithm(target, option);
        }
        return allowed;
    }

    /** Whether one of the algorithms signs with keys of this type. */
    static boolean signs(List<NamedFactory<Signature>> algorithms, String keyType) {
        return algorithms.stream()
                .anyMatch(one -> KeyUtils.getCanonicalKeyType(one.getName()).equals(keyType));
    }

    /**
     * The host key algorithms to offer to a host. The types of its known keys come first, so that a host with several
     * keys presents a known one. Any other key would be reported as changed.
     *
     * @param knownTypes the key types, as named in known_hosts
     * @param certified whether known_hosts has a certificate authority for the host
     * @param revocable whether a list of revoked keys is set, which may name the certificate of a known key
     */
    static List<NamedFactory<Signature>> hostKeys(List<String> knownTypes, boolean certified, boolean revocable) {
        List<NamedFactory<Signature>> all = new ArrayList<>(revocable && !certified ? certificates() : List.of());
        all.addAll(signatures());
        all.sort(Comparator.comparing(algorithm -> !knownTypes.contains(
                KeyUtils.getCanonicalKeyType(algorithm.getName().replace(CERTIFIED, "")))));
        if (certified) {
            all.addAll(0, certificates());
        }
        return all;
    }
}
