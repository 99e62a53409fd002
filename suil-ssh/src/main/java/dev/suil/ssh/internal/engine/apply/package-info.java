/** The third stage: sends the operations, checks the result, and notes each answer in the journal. */
@NullMarked
package dev.suil.ssh.internal.engine.apply;

import org.jspecify.annotations.NullMarked;
