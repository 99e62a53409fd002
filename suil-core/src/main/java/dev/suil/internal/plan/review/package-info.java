/**
 * What a saved plan binds: digests of what each step does. May use: module, plan, prune, step, support, template,
 * types.
 */
@NullMarked
package dev.suil.internal.plan.review;

import org.jspecify.annotations.NullMarked;
