/** Compares what two workspaces declare for their nodes. */
@NullMarked
package dev.suil.internal.check.diff;

import org.jspecify.annotations.NullMarked;
