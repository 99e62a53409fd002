/** Collects problems, and suggests similar names. */
@NullMarked
package dev.suil.internal.support.problem;

import org.jspecify.annotations.NullMarked;
