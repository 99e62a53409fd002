/** Shows plans and diffs to people, as the command line does. */
@NullMarked
package dev.suil.ssh.report;

import org.jspecify.annotations.NullMarked;
