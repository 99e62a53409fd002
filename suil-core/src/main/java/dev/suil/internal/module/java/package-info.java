/**
 * Modules written in Java. May use: binding, module, module.compile, module.declared, resolve, secret, step, support,
 * template, types, workspace.
 */
@NullMarked
package dev.suil.internal.module.java;

import org.jspecify.annotations.NullMarked;
