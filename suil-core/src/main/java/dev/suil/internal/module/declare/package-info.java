/**
 * Lets the modules of a node declare, and checks that their declarations fit together. May use: module,
 * module.declared, resolve, secret, step, support, types, workspace.
 */
@NullMarked
package dev.suil.internal.module.declare;

import org.jspecify.annotations.NullMarked;
