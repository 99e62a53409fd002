/** Tests of the imports, and comparisons with Ansible. */
@NullMarked
package dev.suil.cli.importing;

import org.jspecify.annotations.NullMarked;
