package dev.suil.internal.types.prepared;

import dev.suil.resource.ResourceType;

/**
 * A type that declares a {@link PreparedResource}. The program that builds it reads the data of the whole workspace,
 * and gets no secrets.
 */
public interface PreparedType extends ResourceType {}
