/** What modules in YAML and in Java have in common. */
@NullMarked
package dev.suil.internal.module;

import org.jspecify.annotations.NullMarked;
