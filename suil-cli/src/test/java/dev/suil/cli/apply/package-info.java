/** Tests of whole runs: dry runs, handlers, phases, fleets and reboots. */
@NullMarked
package dev.suil.cli.apply;

import org.jspecify.annotations.NullMarked;
