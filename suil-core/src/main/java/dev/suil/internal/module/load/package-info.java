/**
 * Finds out how a module is written, and loads it. May use: module, module.config, module.declared, module.java,
 * module.yaml, resolve, support, template, workspace.
 */
@NullMarked
package dev.suil.internal.module.load;

import org.jspecify.annotations.NullMarked;
