/** Saves and restores footprints on a host. May use: host, statefolder, step, support, types. */
@NullMarked
package dev.suil.internal.state.undo;

import org.jspecify.annotations.NullMarked;
