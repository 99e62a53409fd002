package dev.suil.ssh.internal.transport.mina;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.common.NamedFactory;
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

    /**
     * The host key algorithms to offer to a host. The types of its known keys come first, so that a host with several
     * keys presents a known one. Any other key would be reported as changed.
     *
     * @param knownTypes the key types, as named in known_hosts
     * @param certified whether known_hosts has a certificate authority for the host
     */
    static List<NamedFactory<Signature>> hostKeys(List<String> knownTypes, boolean certified) {
        List<NamedFactory<Signature>> all = new ArrayList<>(signatures());
        all.sort(Comparator.comparing(
                algorithm -> !knownTypes.contains(KeyUtils.getCanonicalKeyType(algorithm.getName()))));
        if (certified) {
            all.addAll(0, certificates());
        }
        return all;
    }
}
