/**
 * Checks the configuration of modules. {@link dev.suil.internal.binding.Binder} converts it to the record of a Java
 * module. {@link dev.suil.internal.module.config.ConfigSchema} validates it against {@code schema.yaml}. Every
 * violation is reported at the location of the invalid value in the data. May use: json, support, template, yaml.
 */
@NullMarked
package dev.suil.internal.module.config;

import org.jspecify.annotations.NullMarked;
