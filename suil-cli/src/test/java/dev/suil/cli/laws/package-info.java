/** Makes the mistakes that people make in a workspace and in Git, and checks that they do no harm. */
@NullMarked
package dev.suil.cli.laws;

import org.jspecify.annotations.NullMarked;
