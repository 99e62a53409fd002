/**
 * Runs the tests in a module's {@code tests/} folder. A test specifies a configuration, an OS, a node state and the
 * expected changes. It needs no host, because the facts come from the test. May use: files, module, plan, resolve,
 * step, support, template, types, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.moduletest;

import org.jspecify.annotations.NullMarked;
