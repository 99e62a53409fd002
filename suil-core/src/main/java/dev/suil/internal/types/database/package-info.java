/**
 * Users and databases of PostgreSQL and MariaDB. May use: step, support, types.contract, types.facts, types.fields,
 * types.removal, types.system.
 */
@NullMarked
package dev.suil.internal.types.database;

import org.jspecify.annotations.NullMarked;
