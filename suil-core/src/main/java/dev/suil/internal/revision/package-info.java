/** Reads the files of a workspace as they were at one moment, or refuses. */
@NullMarked
package dev.suil.internal.revision;

import org.jspecify.annotations.NullMarked;
