package dev.suil.ssh;

/**
 * Connects to hosts by some means other than SSH, such as {@code kubectl exec}, a chroot or a serial console.
 * Thread-safe.
 */
@FunctionalInterface
public interface Connector {

    /**
     * Opens a connection. The run is responsible for closing it.
     *
     * @param node the node's name
     * @param host the address in the node's {@code deployment}; if it has none, the node's name
     * @throws TransportException if it cannot connect, with the reason and a hint
     */
    Connection connect(String node, String host) throws TransportException;
}
