/**
 * What a template reads, found in its syntax tree without rendering it, and the names that it may use. May use:
 * support, template.filters, template.python, template.syntax, template.value.
 */
@NullMarked
package dev.suil.internal.template.reads;

import org.jspecify.annotations.NullMarked;
