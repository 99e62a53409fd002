/** Modules written in YAML. */
@NullMarked
package dev.suil.internal.module.yaml;

import org.jspecify.annotations.NullMarked;
