/** Benchmarks, and the fleet that they run on. {@code docs/performance.md} has the commands and the results. */
@NullMarked
package dev.suil.bench;

import org.jspecify.annotations.NullMarked;
