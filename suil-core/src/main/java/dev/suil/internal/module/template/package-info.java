/**
 * Expressions, strings and templates. {@link dev.suil.internal.module.template.Templates} compiles them once.
 * {@link dev.suil.internal.module.template.Variables} holds the values that they use, and
 * {@link dev.suil.internal.module.template.VariableNames} holds the known names. Only this package uses Pebble.
 */
@NullMarked
package dev.suil.internal.module.template;

import org.jspecify.annotations.NullMarked;
