/**
 * What modules in YAML and in Java have in common. May use: binding, files, module.config, module.declared, resolve,
 * secret, step, support, template, types, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.module;

import org.jspecify.annotations.NullMarked;
