@NullMarked
package dev.suil.internal.host;

import org.jspecify.annotations.NullMarked;
