/** Tests of edited data on hosts that have the old data. */
@NullMarked
package dev.suil.cli.history;

import org.jspecify.annotations.NullMarked;
