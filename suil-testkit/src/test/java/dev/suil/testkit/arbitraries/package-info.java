/**
 * Generators for property tests of code that reads or merges layers. They need jqwik.
 * {@link dev.suil.testkit.arbitraries.Layers} generates YAML layers that can be merged.
 */
@NullMarked
package dev.suil.testkit.arbitraries;

import org.jspecify.annotations.NullMarked;
