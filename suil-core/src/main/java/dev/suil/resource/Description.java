package dev.suil.resource;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a resource type or one of its fields, including the default value. The text is shown in the reference, in
 * editors and in messages. Words between backticks are shown as code.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Description {

    String value() default "";

    /** Whether the field can be used together with {@code absent: true}. By default, it cannot. */
    boolean withAbsent() default false;

    /** Whether the field can only be set for a single resource, not for a list of names. A user ID is one example. */
    boolean single() default false;

    /** Whether a {@code module.yaml} gives this boolean field as a condition, like {@code when}. */
    boolean condition() default false;
}
