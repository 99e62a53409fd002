/** Evaluates exports: jq expressions over the data of a run, for other tools. May use: json, support. */
@NullMarked
package dev.suil.internal.json.export;

import org.jspecify.annotations.NullMarked;
