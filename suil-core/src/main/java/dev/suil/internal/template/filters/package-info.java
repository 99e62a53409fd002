/**
 * The filters and tests that suil adds to those of Jinja and Ansible, and the {@link
 * dev.suil.internal.template.filters.BuiltinNames names} of all. May use: support, template.python, template.value,
 * yaml.
 */
@NullMarked
package dev.suil.internal.template.filters;

import org.jspecify.annotations.NullMarked;
