/** The demo: the example workspace, and the commands that run on it. May use: process. */
@NullMarked
package dev.suil.cli.demo;

import org.jspecify.annotations.NullMarked;
