/** The journal of an apply: what became of each change. May use: stored. */
@NullMarked
package dev.suil.ssh.internal.engine.journal;

import org.jspecify.annotations.NullMarked;
