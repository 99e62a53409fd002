package dev.suil.testing;

/** The one switch for expected output and generated pages. */
public final class Expected {

    /** Whether tests write these files before they compare them. */
    public static final boolean REWRITE = Boolean.getBoolean("suil.rewrite");

    /** The description for an assertion on such a file. */
    public static final String HINT = "if the change is meant, run this test with -Dsuil.rewrite";

    private Expected() {}
}
