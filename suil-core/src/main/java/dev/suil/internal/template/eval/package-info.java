/**
 * Renders syntax trees. One {@link dev.suil.internal.template.eval.Rendering} holds all that an evaluation tracks: its
 * secrets, its unknown values, its reads and its limits. May use: files, secret, support, template.filters,
 * template.python, template.reads, template.syntax, template.value.
 */
@NullMarked
package dev.suil.internal.template.eval;

import org.jspecify.annotations.NullMarked;
