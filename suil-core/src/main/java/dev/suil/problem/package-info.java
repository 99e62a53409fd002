/**
 * Problems in a workspace. Each {@link dev.suil.problem.Problem} has a code, a location and a hint on how to fix it.
 */
@NullMarked
package dev.suil.problem;

import org.jspecify.annotations.NullMarked;
