/** Binds data to Java records. */
@NullMarked
package dev.suil.internal.binding;

import org.jspecify.annotations.NullMarked;
