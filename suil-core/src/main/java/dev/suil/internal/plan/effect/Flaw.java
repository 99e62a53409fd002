package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import org.jspecify.annotations.Nullable;

/**
 * Why an item does not have the effect that it states.
 *
 * @param name what a {@code # not a typo} comment can name to say that the item is meant; null if it cannot be meant
 * @param refuses false for a warning
 */
record Flaw(Desired.Item item, String text, @Nullable String name, boolean refuses) {}
