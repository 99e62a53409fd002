/** The threads on which suil computes, and on which it calls the caller's code. May use: support.text. */
@NullMarked
package dev.suil.internal.support.threads;

import org.jspecify.annotations.NullMarked;
