/**
 * Reads and writes the files that runs leave in the workspace. {@code facts/} caches the facts last read from each
 * node, and {@code .runs/} records what each run did. Files are written atomically, and only their owner can read them.
 * May use: git, stored.
 */
@NullMarked
package dev.suil.ssh.internal.records;

import org.jspecify.annotations.NullMarked;
