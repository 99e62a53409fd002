/**
 * Finds input that is misspelt or misplaced, or that has no effect. A slip is such a mistake with evidence, and is
 * refused; the others are warnings. Start with {@link dev.suil.internal.validate.mistakes.MistakeSearch}. May use: module,
 * plan, resolve, secret, support, template, types, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.validate.mistakes;

import org.jspecify.annotations.NullMarked;
