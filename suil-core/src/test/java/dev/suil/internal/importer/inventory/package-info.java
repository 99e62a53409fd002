@NullMarked
package dev.suil.internal.importer.inventory;

import org.jspecify.annotations.NullMarked;
