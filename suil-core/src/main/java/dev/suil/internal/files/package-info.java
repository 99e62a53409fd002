/**
 * Reads the files of a workspace as they were at one moment, or refuses.
 *
 * <p>May use: support.
 */
@NullMarked
package dev.suil.internal.files;

import org.jspecify.annotations.NullMarked;
