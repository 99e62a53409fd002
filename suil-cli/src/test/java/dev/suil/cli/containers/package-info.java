/** Tests of Compose, with podman and Docker. */
@NullMarked
package dev.suil.cli.containers;

import org.jspecify.annotations.NullMarked;
