/** Saves and restores footprints on a host. */
@NullMarked
package dev.suil.internal.state.undo;

import org.jspecify.annotations.NullMarked;
