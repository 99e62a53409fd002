/**
 * Packages, upgrades and repositories. May use: secret, step, support, types.contract, types.database, types.facts,
 * types.fields, types.file, types.paths, types.removal, types.service, types.write.
 */
@NullMarked
package dev.suil.internal.types.packages;

import org.jspecify.annotations.NullMarked;
