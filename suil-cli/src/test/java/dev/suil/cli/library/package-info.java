/** Tests of the library's public API, its architecture and its licences. */
@NullMarked
package dev.suil.cli.library;

import org.jspecify.annotations.NullMarked;
