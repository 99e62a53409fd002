/** Tests of what becomes of things that leave the data. */
@NullMarked
package dev.suil.cli.pruning;

import org.jspecify.annotations.NullMarked;
