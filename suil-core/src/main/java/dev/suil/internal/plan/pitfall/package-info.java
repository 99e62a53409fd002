/** Warnings about changes that do not do what their author probably meant. None of them changes a result. */
@NullMarked
package dev.suil.internal.plan.pitfall;

import org.jspecify.annotations.NullMarked;
