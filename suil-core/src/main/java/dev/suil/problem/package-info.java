/**
 * Problems in a workspace. Each {@link dev.suil.problem.Problem} has a code, a location and a hint on how to fix it.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.problem;

import org.jspecify.annotations.NullMarked;
