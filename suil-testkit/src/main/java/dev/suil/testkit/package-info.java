/**
 * Tools to test modules, and programs that embed suil. {@link dev.suil.testkit.TestWorkspace} describes a workspace in
 * a few lines of a test, writes it to a folder and resolves it:
 *
 * <pre>{@code
 * Directory directory = TestWorkspace.empty()
 *         .role("web", "modules: [app]")
 *         .node("web-01.example.com", "role: web", "app: {port: 81}")
 *         .module("app", "data/main.yaml", "app: {port: 80, user: app}")
 *         .resolve(Run.all());
 * }</pre>
 *
 * <p>This package needs no test framework.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.testkit;

import org.jspecify.annotations.NullMarked;
