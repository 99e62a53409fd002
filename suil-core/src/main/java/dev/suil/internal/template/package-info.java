/**
 * Expressions, strings and templates, all in Jinja. {@link dev.suil.internal.template.Templates} compiles them once, and
 * {@link dev.suil.internal.template.Variables} holds the values that they use. May use: files, secret, support,
 * template.eval, template.python, template.reads, template.syntax, template.value.
 */
@NullMarked
package dev.suil.internal.template;

import org.jspecify.annotations.NullMarked;
