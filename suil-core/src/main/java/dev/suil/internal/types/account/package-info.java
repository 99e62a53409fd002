/**
 * Users, groups and SSH keys. May use: step, support, types.contract, types.edit, types.facts, types.fields,
 * types.lines, types.paths, types.removal, types.write.
 */
@NullMarked
package dev.suil.internal.types.account;

import org.jspecify.annotations.NullMarked;
