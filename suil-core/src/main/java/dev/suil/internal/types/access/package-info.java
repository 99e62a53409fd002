/** The access that follows from the fields of several types, where no host can be asked. */
@NullMarked
package dev.suil.internal.types.access;

import org.jspecify.annotations.NullMarked;
