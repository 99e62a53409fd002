@NullMarked
package dev.suil.internal.importing.ansible;

import org.jspecify.annotations.NullMarked;
