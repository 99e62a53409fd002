/** Binds data to Java records. May use: secret, support, template. */
@NullMarked
package dev.suil.internal.binding;

import org.jspecify.annotations.NullMarked;
