/**
 * Services and cron jobs. May use: statefolder, step, support, types.contract, types.facts, types.fields, types.file,
 * types.lines, types.paths, types.removal, types.write.
 */
@NullMarked
package dev.suil.internal.types.service;

import org.jspecify.annotations.NullMarked;
