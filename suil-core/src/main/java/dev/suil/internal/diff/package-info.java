/** Compares what two workspaces declare for their nodes. */
@NullMarked
package dev.suil.internal.diff;

import org.jspecify.annotations.NullMarked;
