/** Reads the phases of a workspace and their conditions. May use: support, template. */
@NullMarked
package dev.suil.internal.workspace.phase;

import org.jspecify.annotations.NullMarked;
