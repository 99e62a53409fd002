/** What the tests of the whole program share: the command, workspaces and hosts. */
@NullMarked
package dev.suil.cli.testing;

import org.jspecify.annotations.NullMarked;
