/** Tests of secrets, hostile users and hostile hosts. */
@NullMarked
package dev.suil.cli.security;

import org.jspecify.annotations.NullMarked;
