/** Reads the files of a workspace as they were at one moment, or refuses. */
@NullMarked
package dev.suil.internal.workspace.revision;

import org.jspecify.annotations.NullMarked;
