package dev.suil.data;

/**
 * Anything that a layer can hold. Programs get only the resolved form, a {@link Value}. Only suil implements this
 * interface.
 */
public interface Written {

    /** The location where the value starts, or where its tag starts if it has one. */
    Origin origin();
}
