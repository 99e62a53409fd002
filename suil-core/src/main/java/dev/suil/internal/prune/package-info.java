/**
 * Pruning: finds the objects that have left the data, decides which of them go and when, and keeps the ledger up to
 * date. May use: module, resolve, state, step, support, types.
 */
@NullMarked
package dev.suil.internal.prune;

import org.jspecify.annotations.NullMarked;
