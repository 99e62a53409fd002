/** SELinux: the labels of new paths, and the types for booleans, ports and file contexts. */
@NullMarked
package dev.suil.internal.types.selinux;

import org.jspecify.annotations.NullMarked;
