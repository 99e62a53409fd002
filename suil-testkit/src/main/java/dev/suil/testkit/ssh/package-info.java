/**
 * Nodes for tests. {@link dev.suil.testkit.ssh.EmbeddedNode} is an SSH server in this process that runs the real
 * {@code /bin/sh}.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.testkit.ssh;

import org.jspecify.annotations.NullMarked;
