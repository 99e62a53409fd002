package dev.suil.ssh.internal.engine;

import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The passwords and secret keys of the nodes that a run has logged in to. Only these are used before a node's turn, so
 * that no new secret is decrypted early and no wrong password is tried on several hosts. Thread-safe.
 */
public final class ProvenCredentials {
    private final @Nullable Credential sudoPassword;
    private final Set<Credential> known = ConcurrentHashMap.newKeySet();

    /** The passwords that a host has asked for. A login that needs none does not show if they are right. */
    private final Set<Credential> accepted = ConcurrentHashMap.newKeySet();

    private volatile boolean any;
    private volatile Runnable listener = () -> {};

    /** @param sudoPassword for the nodes that have none of their own */
    ProvenCredentials(@Nullable String sudoPassword) {
        this.sudoPassword = sudoPassword == null ? null : new Credential(sudoPassword, null);
    }

    /** Runs {@code action} whenever a node has got in. It replaces the last action. */
    public void onLogin(Runnable action) {
        listener = action;
    }

    /** Whether a node has got in, and {@code to} has no other credentials than such nodes. */
    public boolean cover(Deployment to) {
        return any && known.containsAll(of(to));
    }

    void add(Deployment to, boolean byPassword, boolean bySudoPassword) {
        accepted.addAll(Stream.of(byPassword ? to.password() : null, bySudoPassword ? forSudo(to) : null)
                .flatMap(Stream::ofNullable)
                .toList());
        known.addAll(of(to));
        any = true;
        listener.run();
    }

    boolean isAccepted(@Nullable Credential password) {
        return password != null && accepted.contains(password);
    }

    @Nullable
    Credential forSudo(Deployment to) {
        return to.sudoPassword() == null ? sudoPassword : to.sudoPassword();
    }

    private List<Credential> of(Deployment to) {
        return Stream.of(to.password(), to.secretKey(), to.keyPassword(), forSudo(to))
                .flatMap(Stream::ofNullable)
                .toList();
    }
}
