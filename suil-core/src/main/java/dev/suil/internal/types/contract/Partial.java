package dev.suil.internal.types.contract;

/**
 * A resource that leaves alone what its item omits, so several declarations of one object can each be applied as they are.
 * For any other, an omitted field has a default, and the items are merged first.
 */
public interface Partial {}
