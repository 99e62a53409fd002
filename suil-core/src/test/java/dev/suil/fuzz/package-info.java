/** Fuzz tests: a randomly broken document or workspace must give either values or problems. */
@NullMarked
package dev.suil.fuzz;

import org.jspecify.annotations.NullMarked;
