/** Deprecated names from suil 0.1. */
@NullMarked
package dev.suil.json;

import org.jspecify.annotations.NullMarked;
