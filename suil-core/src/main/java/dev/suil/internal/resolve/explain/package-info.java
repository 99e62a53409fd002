/**
 * Explains where values come from, for the command {@code explain}. May use: resolve.merge, resolve.provenance,
 * support, workspace.
 */
@NullMarked
package dev.suil.internal.resolve.explain;

import org.jspecify.annotations.NullMarked;
