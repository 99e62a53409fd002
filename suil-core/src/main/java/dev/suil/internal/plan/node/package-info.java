/**
 * The one planner of a node, for dry runs, applies and programs. May use: module, plan, plan.effect, plan.order,
 * plan.risk, prune, resolve, state, step, support, template.eval, types, workspace.
 */
@NullMarked
package dev.suil.internal.plan.node;

import org.jspecify.annotations.NullMarked;
