package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A jump host on the way to a node, with its ssh configuration. */
public record JumpHost(SshAddress address, SshConfig config) {

    /** Equal for the nodes that can share a connection to a jump host. */
    public record Login(List<JumpHost> route, List<@Nullable Object> settings) {

        /**
         * A jump host may allow each key other destinations, and each node checks host keys by its own rules. So all
         * settings that the login uses must be equal.
         *
         * @param route ends with the jump host
         */
        public static Login of(List<JumpHost> route, Deployment node) {
            return new Login(
                    List.copyOf(route),
                    Arrays.<@Nullable Object>asList(
                            node.key(),
                            node.secretKey(),
                            node.keyPassword(),
                            node.allowAgent(),
                            node.lookForKeys(),
                            node.knownHostsFiles(),
                            node.acceptUnknownHosts(),
                            node.keepalive()));
        }
    }

    /** Marks a failure of a jump host itself. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1L;

        Failed() {
            super(null, null, false, false);
        }
    }

    /**
     * The jump hosts of a node, in the order in which they are reached.
     *
     * @param config the node's own
     */
    public static List<JumpHost> route(Deployment node, SshConfig config, SshConfigReader configs)
            throws TransportException {
        List<JumpHost> route = new ArrayList<>();
        List<SshAddress> jumps = SshAddress.jumps(node.proxyJump() != null ? node.proxyJump() : config.proxyJump());
        while (!jumps.isEmpty()) {
            SshAddress.checkJumps(route.size() + 1);
            SshAddress last = jumps.get(jumps.size() - 1);
            SshConfig own = configs.read(node, last);
            route.add(0, new JumpHost(last, own));
            jumps = jumps.size() > 1 ? jumps.subList(0, jumps.size() - 1) : SshAddress.jumps(own.proxyJump());
        }
        return route;
    }

    /** Its name in the messages for a node. */
    public String label(Deployment node) {
        return Messages.text("Dialer.jumpHost", address.host(), node.node());
    }

    /** Notes that the login to a jump host has failed, so that the node itself was not asked. */
    public static TransportException blame(TransportException failure) {
        failure.addSuppressed(new Failed());
        return failure;
    }

    public static boolean isBlamed(TransportException failure) {
        return Arrays.stream(failure.getSuppressed()).anyMatch(Failed.class::isInstance);
    }
}
