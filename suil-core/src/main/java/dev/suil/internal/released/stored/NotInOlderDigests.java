package dev.suil.internal.released.stored;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record component that the digests of 0.3.0 cover, and those of 0.2.0 do not. A new component needs
 * {@link DigestedIfSet} instead.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface NotInOlderDigests {}
