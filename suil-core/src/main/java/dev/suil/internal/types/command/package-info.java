/**
 * Commands, and waiting for a condition. May use: secret, step, support, types.contract, types.facts, types.fields,
 * types.paths, types.write.
 */
@NullMarked
package dev.suil.internal.types.command;

import org.jspecify.annotations.NullMarked;
