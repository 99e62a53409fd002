/** Tests of the ready modules, and of modules that users write. */
@NullMarked
package dev.suil.cli.modules;

import org.jspecify.annotations.NullMarked;
