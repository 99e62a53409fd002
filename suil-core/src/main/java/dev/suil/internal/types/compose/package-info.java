/**
 * Applications of containers. May use: step, support, types.contract, types.facts, types.fields, types.file,
 * types.network, types.paths, types.removal, types.service, types.write, yaml.
 */
@NullMarked
package dev.suil.internal.types.compose;

import org.jspecify.annotations.NullMarked;
