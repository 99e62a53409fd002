/**
 * The values of templates that Java has no class for. What is special about a value is its type: a {@link
 * dev.suil.internal.template.value.MarkedText}, an {@link dev.suil.internal.template.value.Unknown} or an {@link
 * dev.suil.internal.template.value.Undefined}. May use: support.
 */
@NullMarked
package dev.suil.internal.template.value;

import org.jspecify.annotations.NullMarked;
