/**
 * Modules written in YAML. May use: binding, json, module, module.config, module.declared, resolve, secret, step,
 * support, template, types, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.module.yaml;

import org.jspecify.annotations.NullMarked;
