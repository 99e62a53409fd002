/** The first stage: connects to a host, reads it, and lets the modules declare their resources. */
@NullMarked
package dev.suil.ssh.internal.engine.inspect;

import org.jspecify.annotations.NullMarked;
