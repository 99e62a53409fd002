/**
 * What a host has at a path: files, folders, links and mounts, with their owners and modes. May use: step, support,
 * types.facts, types.fields, types.lines.
 */
@NullMarked
package dev.suil.internal.types.paths;

import org.jspecify.annotations.NullMarked;
