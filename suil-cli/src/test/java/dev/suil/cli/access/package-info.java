/** Tests of accounts, rights, sshd, and the undo after a lock-out. */
@NullMarked
package dev.suil.cli.access;

import org.jspecify.annotations.NullMarked;
