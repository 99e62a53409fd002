/** Tests of what plans, events and records show. */
@NullMarked
package dev.suil.cli.reports;

import org.jspecify.annotations.NullMarked;
