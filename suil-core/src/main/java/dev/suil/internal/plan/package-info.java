/**
 * Turns declared resources and facts into operations, without side effects. Start with {@code Planner}. May use:
 * module, plan.order, resolve, secret, state, step, support, types, workspace.
 */
@NullMarked
package dev.suil.internal.plan;

import org.jspecify.annotations.NullMarked;
