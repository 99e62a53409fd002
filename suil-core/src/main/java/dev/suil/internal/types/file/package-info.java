/** Files, directories and links. */
@NullMarked
package dev.suil.internal.types.file;

import org.jspecify.annotations.NullMarked;
