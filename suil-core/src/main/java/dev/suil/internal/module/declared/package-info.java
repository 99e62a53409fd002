/** What modules have declared for a node, before anything is planned. May use: binding, json, step, support, template.eval, types. */
@NullMarked
package dev.suil.internal.module.declared;

import org.jspecify.annotations.NullMarked;
