/**
 * Collects all warnings about a finished plan, and the risks that belong to no step. May use: module, plan, plan.node,
 * plan.order, prune, state, step, support, template.eval, types, workspace.
 */
@NullMarked
package dev.suil.internal.plan.warn;

import org.jspecify.annotations.NullMarked;
