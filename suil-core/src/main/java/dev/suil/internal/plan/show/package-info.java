/**
 * The only way from a plan to its readers: masks, and the rows that they leave. May use: json, module, plan, plan.node,
 * plan.risk, plan.warn, prune, resolve, secret, state, step, support, types, yaml.
 */
@NullMarked
package dev.suil.internal.plan.show;

import org.jspecify.annotations.NullMarked;
