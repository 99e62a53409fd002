package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.TransportException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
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

    /** Reads the host's known keys. */
    HostKeyCheck(Target target) throws TransportException {
        SshConfig config = target.config();
        this.target = target;
        this.files = target.knownHosts();
        this.pin = target.jump() ? null : target.deployment().hostKey();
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
        return Algorithms.hostKeys(known.keyTypes(), pin == null && known.hasAuthority());
    }

    /** Throws if the key is not the host's. Saves the key of a new host if the settings allow that. */
    void verify(PublicKey shown) throws TransportException {
        PublicKeyEntry authority = null;
        PublicKeyEntry key;
        if (shown instanceof OpenSshCertificate certificate) {
            authority = entry(certificate.getCaPubKey());
            key = entry(certificate.getCertPubKey());
        } else {
            key = entry(shown);
        }
        if (pin != null) {
            verifyPin(pin, key);
            return;
        }
        KnownHosts.Verdict verdict = known.judge(key, authority);
        if (verdict instanceof KnownHosts.Unknown) {
            acceptNew(key);
        } else if (verdict instanceof KnownHosts.Changed changed) {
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
        if (!target.deployment().acceptUnknownHosts() || files.isEmpty()) {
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
                Messages.text("HostKeyCheck.changedHint", other.number(), other.file(), known.name()),
                null);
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
