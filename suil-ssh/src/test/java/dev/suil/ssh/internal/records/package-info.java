@NullMarked
package dev.suil.ssh.internal.records;

import org.jspecify.annotations.NullMarked;
