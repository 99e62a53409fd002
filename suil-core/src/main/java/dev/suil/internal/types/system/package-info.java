/**
 * Mounts, kernel settings, locales, the host name, the time zone and alternatives. May use: step, support,
 * types.contract, types.edit, types.facts, types.fields, types.file, types.lines, types.paths, types.removal,
 * types.write.
 */
@NullMarked
package dev.suil.internal.types.system;

import org.jspecify.annotations.NullMarked;
