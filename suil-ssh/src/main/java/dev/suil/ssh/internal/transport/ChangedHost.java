package dev.suil.ssh.internal.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node that an apply changes, with what identifies it among the jump hosts. It often has another name there.
 *
 * @param addresses each as host and port
 * @param key null if it is not known
 * @param behindJumpHost whether its own route has a jump host
 */
public record ChangedHost(
        String node, List<String> addresses, @Nullable HostKey key, boolean behindJumpHost) {}
