/**
 * What the planner, pruning and reports may ask of a built-in type: {@code BuiltInResource}, and a small interface for
 * each further ability. {@code CustomFiles} and {@code Confidential} give the types of third parties the same care for
 * secrets. May use: secret, step, support, types.facts, types.fields, types.paths, types.write.
 */
@NullMarked
package dev.suil.internal.types.contract;

import org.jspecify.annotations.NullMarked;
