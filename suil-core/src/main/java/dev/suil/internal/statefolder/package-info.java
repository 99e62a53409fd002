/**
 * The folder in which a host keeps its state: its paths, and the shell functions that read and write it. May use:
 * support.
 */
@NullMarked
package dev.suil.internal.statefolder;

import org.jspecify.annotations.NullMarked;
