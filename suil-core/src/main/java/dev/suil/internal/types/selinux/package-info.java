/**
 * SELinux: the labels of new paths, and the types for booleans, ports and file contexts. May use: step, support,
 * types.contract, types.facts, types.removal.
 */
@NullMarked
package dev.suil.internal.types.selinux;

import org.jspecify.annotations.NullMarked;
