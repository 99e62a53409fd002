/**
 * Connects with the user's {@code ssh} program. It logs in once, as a control master in the background. suil then
 * runs commands through the master's control socket, which reports exit signals and lost connections exactly, and needs
 * no process for each command. OpenSSH describes that socket in its file {@code PROTOCOL.mux}.
 */
@NullMarked
package dev.suil.ssh.internal.transport.openssh;

import org.jspecify.annotations.NullMarked;
