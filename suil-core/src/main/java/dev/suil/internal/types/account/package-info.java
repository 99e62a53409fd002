/** Users, groups and SSH keys. */
@NullMarked
package dev.suil.internal.types.account;

import org.jspecify.annotations.NullMarked;
