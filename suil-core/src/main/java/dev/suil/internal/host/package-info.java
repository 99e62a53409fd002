/**
 * Reads hosts: the script that asks for all facts, and the parser for its output. May use: statefolder, step, support,
 * types, workspace.
 */
@NullMarked
package dev.suil.internal.host;

import org.jspecify.annotations.NullMarked;
