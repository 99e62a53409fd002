/** Tests of the ready modules on hosts with a past. */
@NullMarked
package dev.suil.cli.pasts;

import org.jspecify.annotations.NullMarked;
