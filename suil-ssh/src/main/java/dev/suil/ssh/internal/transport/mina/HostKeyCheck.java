package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.TransportException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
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
        try {
            this.known = KnownHosts.read(files, config.host(), config.port(), config.hostKeyAlias());
        } catch (IOException e) {
            throw new TransportException(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("HostKeyCheck.unreadable", e),
                    Messages.text("HostKeyCheck.unreadableHint"),
                    e);
        }
    }

    /** The host key algorithms to offer, best first. */
    List<NamedFactory<Signature>> algorithms() {
        if (pin != null && pin.contains(" ")) {
            return Algorithms.hostKeys(List.of(pin.substring(0, pin.indexOf(' '))), false);
        }
        List<String> types = known.keyTypes();
        PublicKeyEntry seen = target.seen();
        if (ordinary != null) {
            types = Stream.of(ordinary.known, known, ordinary.known.onAnyPort(), known.onAnyPort())
                    .map(KnownHosts::keyTypes)
                    .filter(some -> !some.isEmpty())
                    .findFirst()
                    .orElse(types);
        } else if (types.isEmpty()) {
            types = seen == null ? known.onAnyPort().keyTypes() : List.of(seen.getKeyType());
        }
        boolean certified = known.hasAuthority() || (ordinary != null && ordinary.known.hasAuthority());
        return Algorithms.hostKeys(types, pin == null && certified);
    }

    /** Throws if the key is not the host's. Saves the key of a new host if the settings allow that. */
    void verify(PublicKey shown) throws TransportException {
        PublicKeyEntry authority =
                shown instanceof OpenSshCertificate certificate ? entry(certificate.getCaPubKey()) : null;
        PublicKeyEntry key = plain(shown);
        boolean trusted = ordinary != null && ordinary.vouchesFor(key, authority);
        if (pin != null) {
            verifyPin(pin, key);
            return;
        }
        if (isKnown(known, key, authority) || trusted) {
            return;
        }
        if (ordinary == null || !isKnown(known.onAnyPort(), key, authority)) {
            acceptNew(key);
        }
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
            throw new TransportException(
                    Kind.HOST_KEY_CHANGED,
                    Messages.text(
                            "HostKeyCheck.revoked",
                            target.label(),
                            describe(key),
                            revoked.by().place()),
                    Messages.text("HostKeyCheck.revokedHint"),
                    null);
        }
        return verdict instanceof KnownHosts.Known;
    }

    private void verifyPin(String wanted, PublicKeyEntry key) throws TransportException {
        if (wanted.startsWith("SHA256:") ? wanted.equals(KnownHosts.fingerprint(key)) : isSame(wanted, key)) {
            return;
        }
        throw new TransportException(
                Kind.HOST_KEY_CHANGED,
                Messages.text("HostKeyCheck.pinMismatch", target.label(), describe(key)),
                wanted.startsWith("SHA256:")
                        ? Messages.text("HostKeyCheck.keyTypeHint")
                        : Messages.text("HostKeyCheck.pinMismatchHint"),
                null);
    }

    /** Compares the type and the key itself. A comment may follow the key. */
    private static boolean isSame(String wanted, PublicKeyEntry key) {
        String[] words = wanted.strip().split("\\s+");
        return words.length >= 2 && (words[0] + " " + words[1]).equals(key.toString());
    }

    private void acceptNew(PublicKeyEntry key) throws TransportException {
        PublicKeyEntry seen = target.seen();
        if (seen != null && !seen.equals(key)) {
            throw new TransportException(
                    Kind.HOST_KEY_CHANGED,
                    Messages.text("HostKeyCheck.otherHost", target.label(), describe(key), describe(seen)),
                    Messages.text("Failures.addressHint"),
                    null);
        }
        if ((seen == null && !target.deployment().acceptUnknownHosts()) || files.isEmpty()) {
            String file = files.isEmpty() ? "known_hosts" : files.get(0).toString();
            throw new TransportException(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text(
                            "HostKeyCheck.unknown",
                            target.label(),
                            describe(key),
                            known.hasAuthority() ? Messages.text("HostKeyCheck.noValidCertificate", known.name()) : ""),
                    Messages.text("HostKeyCheck.unknownHint", known.name(), key, file),
                    null);
        }
        try {
            boolean hashed = target.config().hashKnownHosts();
            KnownHosts.append(files.get(0), hashed ? KnownHosts.hash(known.name()) : known.name(), key);
        } catch (IOException e) {
            throw new TransportException(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("HostKeyCheck.cannotSave", target.label(), files.get(0), e.getMessage()),
                    Messages.text("HostKeyCheck.cannotSaveHint"),
                    e);
        }
    }

    private TransportException changed(PublicKeyEntry key, KnownHosts.Line other) {
        return new TransportException(
                Kind.HOST_KEY_CHANGED,
                Messages.text(
                        "HostKeyCheck.changed", target.label(), describe(key), other.place(), describe(other.key())),
                Messages.text("HostKeyCheck.changedHint", other.number(), other.file(), name(other)),
                null);
    }

    /** The name by which {@code ssh-keygen -R} finds the line. It can have another port than this connection. */
    private String name(KnownHosts.Line line) {
        if (ordinary == null || known.lines().contains(line)) {
            return known.name();
        } else if (ordinary.known.lines().contains(line)) {
            return ordinary.known.name();
        }
        return line.entry().getHashedEntry() != null
                ? target.config().host()
                : line.entry().getConfigLine().strip().split("[\\s,]", 2)[0];
    }

    /** The key itself, without a certificate. */
    static PublicKeyEntry plain(PublicKey shown) {
        return entry(shown instanceof OpenSshCertificate certificate ? certificate.getCertPubKey() : shown);
    }

    private static String describe(PublicKeyEntry key) {
        return key.getKeyType() + " " + KnownHosts.fingerprint(key);
    }

    private static PublicKeyEntry entry(PublicKey key) {
        ByteArrayBuffer buffer = new ByteArrayBuffer();
        buffer.putRawPublicKey(key);
        return new PublicKeyEntry(KeyUtils.getKeyType(key), buffer.getCompactData());
    }
}
