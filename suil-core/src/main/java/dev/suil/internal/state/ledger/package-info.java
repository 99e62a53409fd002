/**
 * The ledger: each object that suil has applied to a host, and whether suil created or found it. May use: json, module,
 * prune, step, support, types.
 */
@NullMarked
package dev.suil.internal.state.ledger;

import org.jspecify.annotations.NullMarked;
