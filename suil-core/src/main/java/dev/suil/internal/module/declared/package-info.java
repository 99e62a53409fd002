/** What modules have declared for a node, before anything is planned. */
@NullMarked
package dev.suil.internal.module.declared;

import org.jspecify.annotations.NullMarked;
