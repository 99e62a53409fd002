/**
 * Runs commands on a node: a {@link dev.suil.ssh.Connector} opens a {@link dev.suil.ssh.Connection}, which runs
 * commands as {@link dev.suil.ssh.Exec}s. May use: no other package here.
 */
@NullMarked
package dev.suil.ssh.internal.transport;

import org.jspecify.annotations.NullMarked;
