/**
 * The risks and notes that the planner adds to its steps, such as the loss of a private key. May use: module, plan,
 * prune, resolve, state, step, support, types.
 */
@NullMarked
package dev.suil.internal.plan.risk;

import org.jspecify.annotations.NullMarked;
