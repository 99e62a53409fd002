/** Deprecated names from suil 0.1. */
@NullMarked
package dev.suil.export;

import org.jspecify.annotations.NullMarked;
