/** The firewall and certificates. */
@NullMarked
package dev.suil.internal.types.network;

import org.jspecify.annotations.NullMarked;
