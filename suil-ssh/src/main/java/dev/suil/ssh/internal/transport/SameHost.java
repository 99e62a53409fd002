package dev.suil.ssh.internal.transport;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;

/** Another way to the host of a connection. The host must have the same key on both. */
public sealed interface SameHost {

    /** The node's ordinary settings. The keys that are known for them are required, on whatever port. */
    record AsIn(Deployment ordinary) implements SameHost {}

    /** A connection whose host key was accepted. That key is accepted again, and saved. */
    record AsOn(Connection accepted) implements SameHost {}
}
