package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A route to a host that cannot be reached directly. */
sealed interface Proxy permits ProxyCommand, ProxyJump {

    /** Returns an address on this machine that is forwarded to {@code host}. */
    InetSocketAddress forward(String host, int port) throws IOException;

    /** Adds the proxy's reason to {@code failure}, if it has one. */
    TransportException explain(Target target, TransportException failure);

    /** Closes the proxy without waiting. */
    void close();
}
