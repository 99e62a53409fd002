package dev.suil.internal.types;

import dev.suil.testing.Tier;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A test that runs once for every {@link LocalNode} that has more programs than BusyBox. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@Tag(Tier.VERIFY)
@MethodSource("dev.suil.internal.types.Nodes#withAllPrograms")
public @interface OnFullNodes {}
