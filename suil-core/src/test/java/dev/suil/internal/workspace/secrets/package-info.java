@NullMarked
package dev.suil.internal.workspace.secrets;

import org.jspecify.annotations.NullMarked;
