/** Collects problems, and suggests similar names. May use: support.text. */
@NullMarked
package dev.suil.internal.support.problem;

import org.jspecify.annotations.NullMarked;
