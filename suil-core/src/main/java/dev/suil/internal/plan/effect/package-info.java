/**
 * Finds the items that would be applied, but would not have the effect that they state. {@code ItemEffects} decides
 * between a refusal and a warning. May use: module, plan, prune, resolve, step, support, types, workspace.
 */
@NullMarked
package dev.suil.internal.plan.effect;

import org.jspecify.annotations.NullMarked;
