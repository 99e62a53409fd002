package dev.suil.testing;

/**
 * Tags that name the first command that runs a test. A test without tags runs in {@code mvn test}, where it cannot start
 * a process.
 *
 * <p>A method has the tags of its class too. Of several tiers, the first of {@link #CI}, {@link #SUBJECT} and
 * {@link #VERIFY} counts.
 */
public final class Tier {

    /** {@code mvn verify}: the test starts shells, servers or other programs, or takes seconds. */
    public static final String VERIFY = "verify";

    /** {@code .ci/run}: the test is part of its subject's sample. */
    public static final String CI = "ci";

    /** {@code .ci/run SUBJECT} and {@code .ci/run all}. */
    public static final String SUBJECT = "subject";

    private Tier() {}
}
