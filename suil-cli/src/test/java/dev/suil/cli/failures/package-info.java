/** Tests of failed applies, rollbacks and power cuts. */
@NullMarked
package dev.suil.cli.failures;

import org.jspecify.annotations.NullMarked;
