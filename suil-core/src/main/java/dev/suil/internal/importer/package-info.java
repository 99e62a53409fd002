/**
 * Turns an Ansible inventory or a host into workspace files. {@code Importer} is the only entry point. May use:
 * importer.host, importer.inventory, importer.playbook, json, resolve, secret, support, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.importer;

import org.jspecify.annotations.NullMarked;
