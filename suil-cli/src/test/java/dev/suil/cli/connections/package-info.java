/** Tests of logins, sudo, the SSH clients, and lost connections. */
@NullMarked
package dev.suil.cli.connections;

import org.jspecify.annotations.NullMarked;
