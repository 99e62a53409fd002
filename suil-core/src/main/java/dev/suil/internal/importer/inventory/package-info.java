/**
 * Turns an Ansible inventory into workspace data.
 *
 * <p>Start with {@link dev.suil.internal.importer.inventory.AnsibleImport}. {@code InventoryReader} reads the sources,
 * in INI or YAML, into an {@code Inventory}. {@code VariableFiles} reads its {@code group_vars} and {@code host_vars}.
 * {@code RolesAndLabels} maps each group to a role or label, and {@code LayerDraft} is a new data file. May use:
 * importer.playbook, resolve, secret, support, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.importer.inventory;

import org.jspecify.annotations.NullMarked;
