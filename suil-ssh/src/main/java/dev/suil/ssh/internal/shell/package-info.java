/**
 * Runs scripts on a node. A {@link dev.suil.ssh.internal.shell.RootShell} is a shell with root privileges at the other
 * end of an exec. A {@link dev.suil.ssh.internal.shell.Reading} sends it one script that reads everything that a run
 * needs. An {@link dev.suil.ssh.internal.shell.ApplyChannel} sends it operations, one after the other. Answers start
 * with a random {@link dev.suil.ssh.internal.shell.Mark}, so that the output of a command is never mistaken for an
 * answer. May use: records, transport.
 */
@NullMarked
package dev.suil.ssh.internal.shell;

import org.jspecify.annotations.NullMarked;
