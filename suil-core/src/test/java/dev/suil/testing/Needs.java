package dev.suil.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What a test class or method needs. If this machine lacks it, the test is skipped, and {@code .ci/run} fails.
 *
 * <pre>
 * &#64;Tag(Tier.SUBJECT)
 * &#64;Tag(Subject.TYPES)
 * &#64;Needs(hosts = {"web-01", "web-03@trixie"}, packages = "bind9", programs = "curl")
 * </pre>
 */
@ExtendWith(NeedsExtension.class)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Needs {

    /**
     * Real hosts of a class. They need root. They are new when the class starts, and its tests share them. The form is
     * {@code NAME[@SUITE]}, and then optionally {@code tmpfs=SIZE}, {@code disk=SIZE} or {@code vm=KIND}: see the
     * settings of the {@code nodes} script.
     */
    String[] hosts() default {};

    /**
     * The Debian packages that the hosts install, besides those that the {@code nodes} script always offers. A string
     * can hold several. {@code NAME@SUITE} is for one release only, and {@code NAME!SUITE} for all others.
     */
    String[] packages() default {};

    /** Programs on the search path of this machine, or absolute paths of files. */
    String[] programs() default {};

    /** The test runs as root. */
    boolean root() default false;

    /** The test uses this machine as a host, or needs GNU's tools for another reason. */
    boolean linux() default false;
}
