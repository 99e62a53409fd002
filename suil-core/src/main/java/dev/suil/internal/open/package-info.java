/**
 * Implements {@link dev.suil.OpenWorkspace} with the packages that resolve, load modules, check and plan. May use:
 * files, host, json, module, plan, prune, resolve, secret, state, step, support, types, validate, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.open;

import org.jspecify.annotations.NullMarked;
