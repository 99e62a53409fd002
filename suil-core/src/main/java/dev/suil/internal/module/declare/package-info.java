/** Lets the modules of a node declare, and checks that their declarations fit together. */
@NullMarked
package dev.suil.internal.module.declare;

import org.jspecify.annotations.NullMarked;
