/** What a saved plan binds: digests of what each step does. */
@NullMarked
package dev.suil.internal.plan.review;

import org.jspecify.annotations.NullMarked;
