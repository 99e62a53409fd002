package dev.suil.ssh.internal.transport;

import org.jspecify.annotations.Nullable;

/** A host key, without its certificate. Both SSH clients use it, because one may confirm an apply of the other. */
public record HostKey(String type, String fingerprint) {

    /** A connection over SSH. */
    public interface Shown {

        /** The key that the host has shown; null on a shared connection. */
        @Nullable
        HostKey hostKey();
    }

    /** The key of the connection that {@code same} names; null if it names none. */
    public static @Nullable HostKey seen(@Nullable SameHost same) {
        return same instanceof SameHost.AsOn on && on.accepted() instanceof Shown open ? open.hostKey() : null;
    }

    @Override
    public String toString() {
        return type + " " + fingerprint;
    }
}
