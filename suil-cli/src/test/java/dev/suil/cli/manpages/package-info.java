@NullMarked
package dev.suil.cli.manpages;

import org.jspecify.annotations.NullMarked;
