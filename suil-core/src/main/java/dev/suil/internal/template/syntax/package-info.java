/**
 * Jinja's grammar. {@link dev.suil.internal.template.syntax.TemplateParser} turns a text into a tree of {@link
 * dev.suil.internal.template.syntax.Statement statements} and {@link dev.suil.internal.template.syntax.Term terms},
 * which are only data. May use: support, template.filters, template.python, template.value.
 */
@NullMarked
package dev.suil.internal.template.syntax;

import org.jspecify.annotations.NullMarked;
