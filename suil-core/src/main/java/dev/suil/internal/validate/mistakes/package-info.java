/**
 * The warnings about the data: finds input that is probably misspelt or misplaced. May use: module, plan, resolve,
 * support, template, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.validate.mistakes;

import org.jspecify.annotations.NullMarked;
