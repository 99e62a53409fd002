package dev.suil.ssh.internal.engine;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a run start with one node, so that a wrong password cannot lock an account. The others follow as
 * soon as its login and sudo have worked. Nodes with a password go on one by one until a password has worked. Thread-safe.
 */
final class FirstLogin {
    /** The node that has rejected each password. */
    private final Map<String, String> rejected = new HashMap<>();

    private @Nullable String trying;
    private boolean triesPassword;
    private boolean speaksForAll;
    private boolean started;
    private boolean proven;

    /**
     * Waits until {@code node} may connect. {@link #ended} must follow.
     *
     * @param forAll whether a password that this node rejects is not to be tried on the others
     */
    synchronized void admit(String node, boolean hasPassword, boolean forAll) {
        try {
            while (trying != null) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!started || hasPassword && !proven) {
            started = true;
            trying = node;
            triesPassword = hasPassword;
            speaksForAll = forAll;
        }
    }

    synchronized void worked(String node) {
        proven |= node.equals(trying) && triesPassword;
        ended(node);
    }

    synchronized void ended(String node) {
        if (node.equals(trying)) {
            trying = null;
            notifyAll();
        }
    }

    synchronized void reject(String node, String password) {
        if (node.equals(trying) && speaksForAll) {
            rejected.putIfAbsent(password, node);
        }
    }

    synchronized boolean isRejected(@Nullable String password) {
        return rejected.containsKey(password);
    }

    /** Throws if an earlier node has rejected the password. */
    synchronized void check(String password, Kind kind) throws TransportException {
        String node = rejected.get(password);
        if (node != null) {
            throw new TransportFailure(
                    kind, Messages.text("FirstLogin.notTried", node), Messages.text("FirstLogin.notTriedHint", node));
        }
    }
}
