/** What the types of all subjects share: checks, needs, file facts and safe file operations. */
@NullMarked
package dev.suil.internal.types.contract;

import org.jspecify.annotations.NullMarked;
