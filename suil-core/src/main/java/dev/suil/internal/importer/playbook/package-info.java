/**
 * Drafts modules from an Ansible playbook. {@code Plays} and {@code TaskWalk} follow it in Ansible's order,
 * {@code Translation} turns one task into items, and {@code ModuleText} writes them. What would change its meaning
 * becomes a gap. Values are plain data here: see {@code Plain}. May use: module, resolve, secret, step, support,
 * template, types, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.importer.playbook;

import org.jspecify.annotations.NullMarked;
