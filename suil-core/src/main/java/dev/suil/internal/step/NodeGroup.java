package dev.suil.internal.step;

/**
 * What a report says of many nodes in place of their names.
 *
 * @param environment empty if the workspace has none
 */
public record NodeGroup(String environment, String role) {}
