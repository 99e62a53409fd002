/**
 * The firewall and certificates. May use: resolve, step, support, types.contract, types.facts, types.fields,
 * types.file, types.lines, types.paths, types.removal, types.service, types.write.
 */
@NullMarked
package dev.suil.internal.types.network;

import org.jspecify.annotations.NullMarked;
