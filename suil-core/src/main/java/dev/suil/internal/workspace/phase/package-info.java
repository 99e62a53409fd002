/** Reads the phases of a workspace and their conditions. */
@NullMarked
package dev.suil.internal.workspace.phase;

import org.jspecify.annotations.NullMarked;
