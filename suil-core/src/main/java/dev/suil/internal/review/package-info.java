/** What a saved plan binds: digests of what each step does. */
@NullMarked
package dev.suil.internal.review;

import org.jspecify.annotations.NullMarked;
