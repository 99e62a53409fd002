/**
 * JSON Schemas (2020-12) for workspace files, for editors. They use the same definitions as the code that reads these
 * files, so that both always match. An editor sees a file without its tags: a value after {@code !replace} as if there
 * were no tag, a lookup as a mapping, and a secret as a list with one string. May use: binding, module, support,
 * workspace.
 */
@NullMarked
package dev.suil.internal.schema;

import org.jspecify.annotations.NullMarked;
