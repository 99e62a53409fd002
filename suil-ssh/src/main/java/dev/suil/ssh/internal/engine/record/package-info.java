/** The last stage: stores what the journal says, on the host and in the workspace. */
@NullMarked
package dev.suil.ssh.internal.engine.record;

import org.jspecify.annotations.NullMarked;
