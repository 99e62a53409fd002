/** Modules written in Java. */
@NullMarked
package dev.suil.internal.module.java;

import org.jspecify.annotations.NullMarked;
