/** Mounts, kernel settings, locales, the host name, the time zone and alternatives. */
@NullMarked
package dev.suil.internal.types.system;

import org.jspecify.annotations.NullMarked;
