/**
 * Connects with the user's {@code ssh} program. It logs in once, as a control master in the background. Each command is
 * then one more {@code ssh} process, which uses the master's control socket. May use: transport, transport.config,
 * transport.mina.
 */
@NullMarked
package dev.suil.ssh.internal.transport.openssh;

import org.jspecify.annotations.NullMarked;
