/** The last stage: stores what the journal says, on the host and in the workspace. */
@NullMarked
package dev.suil.ssh.internal.node.record;

import org.jspecify.annotations.NullMarked;
