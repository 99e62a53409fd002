/**
 * The main suil API. {@link dev.suil.Suil#resolve} reads a workspace and computes the data for every node in a
 * {@link dev.suil.Run}. The result is an immutable {@link dev.suil.Directory} of {@link dev.suil.Node}s. Nothing in
 * this package connects to a host, starts a process or keeps state between calls.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil;

import org.jspecify.annotations.NullMarked;
