/**
 * Runs one node. {@link dev.suil.ssh.internal.node.NodeRun} goes through the steps from connecting to writing its
 * record, and always ends with a result.
 */
@NullMarked
package dev.suil.ssh.internal.node;

import org.jspecify.annotations.NullMarked;
