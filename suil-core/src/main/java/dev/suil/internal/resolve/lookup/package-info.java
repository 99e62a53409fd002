/**
 * Expands {@code !LOOKUP} markers, which let one node read values from other nodes. May use: resolve.provenance,
 * secret, support, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.resolve.lookup;

import org.jspecify.annotations.NullMarked;
