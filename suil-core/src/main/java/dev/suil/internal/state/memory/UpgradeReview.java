package dev.suil.internal.state.memory;

/**
 * Which changes to a host need a review, because an older suil made its last whole apply. The host stores these names.
 */
public enum UpgradeReview {
    NONE,
    /** The changes of resources whose meaning may differ in this version. */
    CHANGED_MEANINGS,
    ALL_CHANGES
}
