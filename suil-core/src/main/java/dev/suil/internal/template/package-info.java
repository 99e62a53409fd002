/**
 * Expressions, strings and templates. {@link dev.suil.internal.template.Templates} compiles them once.
 * {@link dev.suil.internal.template.Variables} holds the values that they use, and
 * {@link dev.suil.internal.template.VariableNames} holds the known names. Only this package uses Pebble. May use:
 * files, secret, support, template.python, yaml.
 */
@NullMarked
package dev.suil.internal.template;

import org.jspecify.annotations.NullMarked;
