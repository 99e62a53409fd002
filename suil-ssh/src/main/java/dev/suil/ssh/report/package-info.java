/** Shows plans and diffs to people, as the command line does. */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.ssh.report;

import org.jspecify.annotations.NullMarked;
