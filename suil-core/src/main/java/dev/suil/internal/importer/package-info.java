/** Turns an Ansible inventory or a host into workspace files. {@code Importer} is the only entry point. */
@NullMarked
package dev.suil.internal.importer;

import org.jspecify.annotations.NullMarked;
