/** Compiles the Java sources of modules in this process. May use: files, support, workspace. */
@NullMarked
package dev.suil.internal.module.compile;

import org.jspecify.annotations.NullMarked;
