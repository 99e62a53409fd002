/** Tests of the resource types in whole runs. */
@NullMarked
package dev.suil.cli.types;

import org.jspecify.annotations.NullMarked;
