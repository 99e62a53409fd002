@NullMarked
package dev.suil.cli.releases;

import org.jspecify.annotations.NullMarked;
