package dev.suil.internal.types.facts;

/** The key of a fact about what is at a path. */
public interface PathKey {
    String path();
}
