/** The type {@code directory}, and the folders that it copies with {@code sync}. */
@NullMarked
package dev.suil.internal.types.folder;

import org.jspecify.annotations.NullMarked;
