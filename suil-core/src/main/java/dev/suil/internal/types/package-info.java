/**
 * The built-in resource types. Each has a {@link dev.suil.resource.Resource}, and a
 * {@link dev.suil.resource.ResourceType} that creates it from the fields in a {@code module.yaml} or in a Java module.
 * {@code docs/architecture.md} describes how to add a type. A fact that suil cannot read yet needs a source in
 * {@link dev.suil.internal.facts}.
 */
@NullMarked
package dev.suil.internal.types;

import org.jspecify.annotations.NullMarked;
