/** Helpers for data: globs, which values are true, and the names of value types. */
@NullMarked
package dev.suil.internal.support.data;

import org.jspecify.annotations.NullMarked;
