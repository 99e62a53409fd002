/** The API for modules in Java. A module turns its configuration into resources, like a {@code module.yaml}. */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.module;

import org.jspecify.annotations.NullMarked;
