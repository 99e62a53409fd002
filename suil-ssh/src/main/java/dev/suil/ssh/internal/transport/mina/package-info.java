/**
 * SSH with Apache MINA SSHD; no other package uses that library. Start at
 * {@link dev.suil.ssh.internal.transport.mina.MinaConnector}. For each connection, {@code SshConfigReader} gets the
 * configuration from {@code ssh -G}, {@code HostKeyCheck} checks the host's key, and {@code OfferedKeys} offers the
 * user's keys. May use: settings, transport, transport.config.
 */
@NullMarked
package dev.suil.ssh.internal.transport.mina;

import org.jspecify.annotations.NullMarked;
