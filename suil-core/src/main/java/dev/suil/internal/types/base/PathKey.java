package dev.suil.internal.types.base;

/** The key of a fact about what is at a path. */
public interface PathKey {
    String path();
}
