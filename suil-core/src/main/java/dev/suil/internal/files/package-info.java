/** Reads the files of a workspace as they were at one moment, or refuses. May use: support. */
@NullMarked
package dev.suil.internal.files;

import org.jspecify.annotations.NullMarked;
