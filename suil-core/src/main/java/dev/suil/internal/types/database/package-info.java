/** Users and databases of PostgreSQL and MariaDB. */
@NullMarked
package dev.suil.internal.types.database;

import org.jspecify.annotations.NullMarked;
