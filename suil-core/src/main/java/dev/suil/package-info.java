/**
 * The main suil API. {@link dev.suil.Suil#resolve} reads a workspace and computes the data for every node in a
 * {@link dev.suil.Run}. The result is an immutable {@link dev.suil.Directory} of {@link dev.suil.Node}s. Nothing in
 * this package connects to a host, starts a process or keeps state between calls.
 */
@NullMarked
package dev.suil;

import org.jspecify.annotations.NullMarked;
