/** Finds the phase of each node. */
@NullMarked
package dev.suil.internal.resolve.phase;

import org.jspecify.annotations.NullMarked;
