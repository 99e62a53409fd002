/**
 * Values as Python sees them, with the filters, tests and methods of Jinja and Ansible. Nothing here parses or renders
 * a template. A value that cannot be used is an {@link IllegalArgumentException} whose message does not show the value.
 * May use: support, template.value, yaml.
 */
@NullMarked
package dev.suil.internal.template.python;

import org.jspecify.annotations.NullMarked;
