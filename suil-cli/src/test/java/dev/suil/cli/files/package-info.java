/** Tests for files as people save and name them. */
@NullMarked
package dev.suil.cli.files;

import org.jspecify.annotations.NullMarked;
