/** Reads the files of a workspace as they were at one moment, or refuses. */
@NullMarked
package dev.suil.internal.files;

import org.jspecify.annotations.NullMarked;
