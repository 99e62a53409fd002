/**
 * {@code suil diff}: compares what two workspaces declare for their nodes, and traces each difference to the edited
 * lines. May use: files, json, module, moduletest, plan, prune, resolve, secret, step, support, template, types,
 * validate, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.diff;

import org.jspecify.annotations.NullMarked;
