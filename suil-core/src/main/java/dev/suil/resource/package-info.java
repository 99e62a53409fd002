/**
 * The API for resource types. A {@link dev.suil.resource.Resource} names the {@link dev.suil.resource.Fact}s to read
 * from a node, and uses these {@link dev.suil.resource.Facts} to compute the differences and the operations that remove
 * them. Nothing in this package changes a node.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.resource;

import org.jspecify.annotations.NullMarked;
