package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.stream.Stream;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.signature.Signature;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Checks the host's key for one connection. */
final class HostKeyCheck {

    private final Target target;
    private final List<Path> files;
    private final KnownHosts known;
    /** The only key to accept, as {@code type base64} or as a fingerprint; null if every known key is accepted. */
    private final @Nullable String pin;

    /** The check of the node's ordinary login, if this one is for its bootstrap login; otherwise null. */
    private final @Nullable HostKeyCheck ordinary;

    /** Reads the host's known keys. */
    HostKeyCheck(Target target) throws TransportException {
        SshConfig config = target.config();
        this.target = target;
        this.files = target.knownHosts();
        this.pin = target.jump() ? null : target.deployment().hostKey();
        Target other = target.ordinary();
        this.ordinary = other == null ? null : new HostKeyCheck(other);
        KnownHosts listed = read(config.host(), config.hostKeyAlias());
        this.known = hasCommand() ? KnownHostsCommand.add(listed, target, null) : listed;
    }

    private boolean hasCommand() {
        return pin == null && target.config().text("knownhostscommand") != null;
    }

    private KnownHosts read(String host, @Nullable String alias) throws TransportException {
        try {
            return KnownHosts.read(
                    files,
                    target.credentials().knownHosts(),
                    host,
                    target.config().port(),
                    alias);
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("HostKeyCheck.unreadable", e),
                    Messages.text("HostKeyCheck.unreadableHint"),
                    e);
        }
    }

    /** The host key algorithms to offer, best first. */
    List<NamedFactory<Signature>> algorithms() {
        boolean revocable = target.config().text("revokedhostkeys") != null;
        if (pin != null && pin.contains(" ")) {
            return Algorithms.hostKeys(List.of(pin.substring(0, pin.indexOf(' '))), false, revocable);
        }
        List<String> types = known.keyTypes();
        HostKey seen = target.seen();
        if (ordinary != null) {
            types = Stream.of(ordinary.known, known, ordinary.known.onAnyPort(), known.onAnyPort())
                    .map(KnownHosts::keyTypes)
                    .filter(some -> !some.isEmpty())
                    .findFirst()
                    .orElse(types);
        } else if (types.isEmpty()) {
            types = seen == null ? known.onAnyPort().keyTypes() : List.of(seen.type());
        }
        boolean certified = known.hasAuthority() || (ordinary != null && ordinary.known.hasAuthority());
        return Algorithms.hostKeys(types, pin == null && certified, revocable);
    }

    /**
     * Throws if the key is not the host's. Saves the key of a new host if the settings allow that.
     *
     * @param address the host's address; null if it is reached through a proxy
     */
    void verify(PublicKey shown, @Nullable InetAddress address) throws TransportException {
        SshConfig config = target.config();
        if (config.text("revokedhostkeys") != null) {
            RevokedKeys.check(target, shown);
        }
        PublicKeyEntry key = plain(shown);
        if (isTooShort(shown, config)) {
            throw restricted(key, "RequiredRSASize");
        }
        KnownHosts all = hasCommand() ? KnownHostsCommand.add(known, target, key) : known;
        PublicKeyEntry authority = authority(shown, all);
        boolean certified =
                authority != null && (all.trusts(authority) || (ordinary != null && ordinary.known.trusts(authority)));
        if (!certified) {
            checkWithoutCertificate(key, address);
        }
        boolean trusted = ordinary != null && ordinary.vouchesFor(key, authority);
        if (pin != null) {
            verifyPin(pin, key);
            return;
        }
        if (isKnown(all, key, authority) || trusted) {
            return;
        }
        if (ordinary == null || !isKnown(all.onAnyPort(), key, authority)) {
            acceptNew(key);
        }
    }

    /** The key that signed the certificate; null if there is none, or if its algorithm is not allowed. */
    private @Nullable PublicKeyEntry authority(PublicKey shown, KnownHosts all) throws TransportException {
        if (!(shown instanceof OpenSshCertificate certificate)) {
            return null;
        }
        PublicKeyEntry authority = entry(certificate.getCaPubKey());
        if (target.config().allows("casignaturealgorithms", certificate.getSignatureAlgorithm())) {
            return authority;
        }
        PublicKeyEntry key = plain(shown);
        // the first check throws if the authority is revoked
        if (pin == null && isKnown(all, key, authority) && !isKnown(all, key, null)) {
            throw restricted(key, "CASignatureAlgorithms");
        }
        return null;
    }

    /** Applies the options that a host with a trusted certificate is free of. */
    private void checkWithoutCertificate(PublicKeyEntry key, @Nullable InetAddress address) throws TransportException {
        SshConfig config = target.config();
        List<NamedFactory<Signature>> plain = Algorithms.allowed(target, "HostKeyAlgorithms", Algorithms.signatures());
        if (!Algorithms.signs(plain, key.getKeyType())) {
            throw restricted(key, "HostKeyAlgorithms");
        }
        if (pin == null && config.isOn("checkhostip") && address != null && !address.isLoopbackAddress()) {
            KnownHosts ofAddress = read(address.getHostAddress(), null);
            KnownHosts.Verdict verdict = ofAddress.judge(key, null);
            if (verdict instanceof KnownHosts.Changed changed && !config.isOff("stricthostkeychecking")) {
                KnownHosts.Line line = changed.known();
                throw new TransportFailure(
                        Kind.HOST_KEY_CHANGED,
                        Messages.text(
                                "HostKeyCheck.otherAddress",
                                target.label(),
                                describe(key),
                                line.place(),
                                ofAddress.name()),
                        Messages.text("HostKeyCheck.changedHint", line.number(), line.file(), ofAddress.name()));
            }
        }
    }

    /** Whether this is an RSA key, or its certificate, below {@code RequiredRSASize}. */
    static boolean isTooShort(PublicKey key, SshConfig config) {
        PublicKey plain = key instanceof OpenSshCertificate certificate ? certificate.getCertPubKey() : key;
        return plain instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < config.requiredRsaSize();
    }

    private TransportException restricted(PublicKeyEntry key, String option) {
        return new TransportFailure(
                Kind.HOST_KEY_UNKNOWN,
                Messages.text("HostKeyCheck.restricted", target.label(), describe(key), option),
                Messages.text("HostKeyCheck.restrictedHint", option));
    }

    static TransportException revoked(Target target, PublicKeyEntry key, String place) {
        return new TransportFailure(
                Kind.HOST_KEY_CHANGED,
                Messages.text("HostKeyCheck.revoked", target.label(), describe(key), place),
                Messages.text("HostKeyCheck.revokedHint"));
    }

    /** Whether the key is pinned or known for this login, on any port. Throws if only other keys are. */
    private boolean vouchesFor(PublicKeyEntry key, @Nullable PublicKeyEntry authority) throws TransportException {
        if (pin == null) {
            return isKnown(known, key, authority) || isKnown(known.onAnyPort(), key, authority);
        }
        verifyPin(pin, key);
        return true;
    }

    /** Returns false if {@code among} has no key. Throws if it has only others, or revokes this one. */
    private boolean isKnown(KnownHosts among, PublicKeyEntry key, @Nullable PublicKeyEntry authority)
            throws TransportException {
        KnownHosts.Verdict verdict = among.judge(key, authority);
        if (verdict instanceof KnownHosts.Changed changed) {
            throw changed(key, changed.known());
        } else if (verdict instanceof KnownHosts.Revoked revoked) {
            throw revoked(target, key, revoked.by().place());
        }
        return verdict instanceof KnownHosts.Known;
    }

    private void verifyPin(String wanted, PublicKeyEntry key) throws TransportException {
        if (wanted.startsWith("SHA256:") ? wanted.equals(KnownHosts.fingerprint(key)) : isSame(wanted, key)) {
            return;
        }
        throw new TransportFailure(
                Kind.HOST_KEY_CHANGED,
                Messages.text("HostKeyCheck.pinMismatch", target.label(), describe(key)),
                wanted.startsWith("SHA256:")
                        ? Messages.text("HostKeyCheck.keyTypeHint")
                        : Messages.text("HostKeyCheck.pinMismatchHint"));
    }

    /** Compares the type and the key itself. A comment may follow the key. */
    private static boolean isSame(String wanted, PublicKeyEntry key) {
        String[] words = wanted.strip().split("\\s+");
        return words.length >= 2 && (words[0] + " " + words[1]).equals(key.toString());
    }

    private void acceptNew(PublicKeyEntry key) throws TransportException {
        HostKey seen = target.seen();
        if (seen != null && !seen.equals(describe(key))) {
            throw new TransportFailure(
                    Kind.HOST_KEY_CHANGED,
                    Messages.text("HostKeyCheck.otherHost", target.label(), describe(key), seen),
                    Messages.text("Failures.addressHint"));
        }
        if ((seen == null && !target.deployment().acceptUnknownHosts()) || files.isEmpty()) {
            String file = files.isEmpty() ? "known_hosts" : files.get(0).toString();
            throw new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text(
                            "HostKeyCheck.unknown",
                            target.label(),
                            describe(key),
                            known.hasAuthority() ? Messages.text("HostKeyCheck.noValidCertificate", known.name()) : ""),
                    files.isEmpty() && !target.credentials().isOfUser()
                            ? Messages.text("HostKeyCheck.notGivenHint", known.name(), key)
                            : Messages.text("HostKeyCheck.unknownHint", known.name(), key, file));
        }
        try {
            boolean hashed = target.config().hashKnownHosts();
            KnownHosts.append(files.get(0), hashed ? KnownHosts.hash(known.name()) : known.name(), key);
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("HostKeyCheck.cannotSave", target.label(), files.get(0), e.getMessage()),
                    Messages.text("HostKeyCheck.cannotSaveHint"),
                    e);
        }
    }

    private TransportException changed(PublicKeyEntry key, KnownHosts.Line other) {
        return new TransportFailure(
                Kind.HOST_KEY_CHANGED,
                Messages.text(
                        "HostKeyCheck.changed", target.label(), describe(key), other.place(), describe(other.key())),
                other.file().equals(KnownHosts.GIVEN)
                        ? Messages.text("HostKeyCheck.givenChangedHint", other.number())
                        : Messages.text("HostKeyCheck.changedHint", other.number(), other.file(), name(other)));
    }

    /** The name by which {@code ssh-keygen -R} finds the line. It can have another port than this connection. */
    private String name(KnownHosts.Line line) {
        if (ordinary == null || known.lines().contains(line)) {
            return known.name();
        } else if (ordinary.known.lines().contains(line)) {
            return ordinary.known.name();
        }
        return line.name(target.config().host());
    }

    /** The key itself, without a certificate. */
    static PublicKeyEntry plain(PublicKey shown) {
        return entry(shown instanceof OpenSshCertificate certificate ? certificate.getCertPubKey() : shown);
    }

    static HostKey describe(PublicKeyEntry key) {
        return new HostKey(key.getKeyType(), KnownHosts.fingerprint(key));
    }

    private static PublicKeyEntry entry(PublicKey key) {
        ByteArrayBuffer buffer = new ByteArrayBuffer();
        buffer.putRawPublicKey(key);
        return new PublicKeyEntry(KeyUtils.getKeyType(key), buffer.getCompactData());
    }
}
