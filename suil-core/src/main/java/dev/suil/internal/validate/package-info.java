/**
 * {@code suil validate}: finds problems in a workspace without connecting to a host. May use: json, module, plan,
 * resolve, step, support, template, types, validate.mistakes, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.validate;

import org.jspecify.annotations.NullMarked;
