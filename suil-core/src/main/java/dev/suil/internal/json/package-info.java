/**
 * The JSON output of suil. {@link dev.suil.internal.json.PublicJson} writes a value, with digests instead of secrets.
 * {@link dev.suil.internal.json.DirectoryJson} and {@link dev.suil.internal.json.ProblemsJson} write whole documents.
 * All of them write directly to a stream, so large documents need little memory. May use: secret, support, workspace.
 */
@NullMarked
package dev.suil.internal.json;

import org.jspecify.annotations.NullMarked;
