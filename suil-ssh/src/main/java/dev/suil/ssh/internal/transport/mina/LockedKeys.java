package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds out before any connection that none of a login's keys can be used. fail2ban and sshd count a connection that
 * offers no key as a failed login. A host for which no key is named may need none, and gets one attempt.
 */
public final class LockedKeys {

    private LockedKeys() {}

    /** Throws if {@code ssh} could log in to this host only by asking for a passphrase. */
    public static void checkForSsh(String label, Deployment deployment, SshConfig config, boolean jump)
            throws TransportException {
        Target target = new Target(
                label,
                deployment,
                GivenCredentials.OF_USER,
                ChildEnvironment.withoutWorkspace(),
                config,
                jump,
                null,
                null);
        List<KeyHeader> keys = deployment.keyPassword() == null ? onlyKeys(target) : List.of();
        if (!mayNeedNoKey(target, keys) && keys.stream().allMatch(key -> key.encrypted() || !key.isPrivate())) {
            throw failure(target, keys.get(0));
        }
    }

    /**
     * Throws if the built-in client cannot use {@code ssh_key}, or has only keys that it cannot use.
     *
     * @param asks whether {@code ssh} would take over, and ask for a passphrase
     * @return the files of which {@code ssh_key_password} must open one; empty if there is another way in
     */
    static List<Path> check(Target target, BooleanSupplier asks) throws TransportException {
        boolean passphrase = target.deployment().keyPassword() != null;
        Path named = target.key();
        if (named != null) {
            KeyHeader key = KeyHeader.of(named).filter(KeyHeader::isPrivate).orElse(null);
            if (key != null && !opens(key, passphrase) && !isIn(agentKeys(target), named)) {
                throw failure(target, key);
            }
            return List.of();
        }
        List<KeyHeader> keys = onlyKeys(target);
        List<Path> files = keys.stream()
                .filter(key -> opens(key, passphrase))
                .map(KeyHeader::file)
                .toList();
        if (files.isEmpty() && !keys.isEmpty() && (!mayNeedNoKey(target, keys) || asks.getAsBoolean())) {
            throw failure(target, keys.get(0));
        }
        return files;
    }

    private static boolean mayNeedNoKey(Target target, List<KeyHeader> keys) {
        return keys.isEmpty()
                || target.key() == null
                        && keys.stream().allMatch(key -> key.encrypted() && Target.isDefaultKey(key.file()));
    }

    private static boolean opens(KeyHeader key, boolean passphrase) {
        return key.isPrivate() && key.isSupported() && (passphrase || !key.encrypted());
    }

    /** The key files, the easiest for ssh first; empty if a password or a key is ready for use. */
    private static List<KeyHeader> onlyKeys(Target target) {
        Deployment deployment = target.deployment();
        if ((deployment.password() != null && !target.jump())
                || deployment.secretKey() != null
                || !target.credentials().keys().isEmpty()
                || target.config().isOff("pubkeyauthentication")
                || !target.config().allows("preferredauthentications", "publickey")) {
            return List.of();
        }
        List<Path> files = Stream.concat(Stream.ofNullable(target.key()), target.identityFiles().stream())
                .toList();
        List<KeyHeader> keys = files.stream()
                .flatMap(file -> KeyHeader.of(file).stream())
                .sorted(Comparator.comparing((KeyHeader key) -> !key.isPrivate())
                        .thenComparing(KeyHeader::encrypted))
                .toList();
        if (keys.isEmpty() || keys.stream().anyMatch(key -> opens(key, false))) {
            return List.of();
        }
        List<String> agent = agentKeys(target);
        boolean ready = target.config().identitiesOnly()
                ? files.stream().anyMatch(file -> isIn(agent, file))
                : !agent.isEmpty();
        return ready ? List.of() : keys;
    }

    private static boolean isIn(List<String> agent, Path file) {
        return KeyHeader.withPublicKey(file).anyMatch(key -> agent.contains(key.publicKey()));
    }

    private static List<String> agentKeys(Target target) {
        Path socket = target.agent();
        if (socket == null) {
            return List.of();
        }
        SshClasses.load();
        try (Agent agent = new Agent(socket)) {
            return agent.publicKeys();
        } catch (IOException | RuntimeException e) {
            // an agent that does not answer cannot sign either
            return List.of();
        }
    }

    private static TransportException failure(Target target, KeyHeader key) {
        boolean locked = key.encrypted() && target.deployment().keyPassword() == null;
        String reason;
        String hint;
        if (!key.isPrivate()) {
            reason = Messages.text("LockedKeys.notInAgent", key.file());
            hint = Messages.text("LockedKeys.notInAgentHint");
        } else if (locked) {
            reason = Messages.text("PrivateKeys.missingPassphrase", key.file());
            hint = Messages.text("LockedKeys.lockedHint", key.file());
        } else if (key.type().startsWith("sk-")) {
            reason = Messages.text("PrivateKeys.fido", key.file());
            hint = Messages.text("PrivateKeys.fidoHint", key.file());
        } else {
            reason = Messages.text("OfferedKeys.unsupportedType", key.file(), key.type());
            hint = Messages.text("Failures.openSshHint");
        }
        return new TransportFailure(
                Kind.KEY,
                Messages.text("LockedKeys.notConnected", target.label(), reason),
                hint,
                key.isPrivate()
                        ? new UnsupportedByClientException(
                                locked ? Messages.text("LockedKeys.asks", key.file()) : reason, locked, null)
                        : null);
    }
}
