/**
 * Merges layers, lowest first, without changing them. {@link dev.suil.internal.resolve.merge.Merge} merges two trees.
 * {@link dev.suil.internal.resolve.merge.Merged} is the result of merging a list of layers. May use: secret, support,
 * workspace, yaml.
 */
@NullMarked
package dev.suil.internal.resolve.merge;

import org.jspecify.annotations.NullMarked;
