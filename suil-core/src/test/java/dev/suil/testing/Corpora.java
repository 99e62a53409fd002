package dev.suil.testing;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;

/** Files from other projects, in the folder that the system property {@code suil.corpora} names. */
public final class Corpora {

    /** A clone has no corpora, so this is the one reason to skip a test that {@code .ci/run} accepts. */
    static final String MISSING = "no corpora: set -Dsuil.corpora to their folder";

    private Corpora() {}

    /** Returns the folder for the named corpus. Skips the test if no corpora are configured. */
    public static Path folder(String name) {
        String corpora = System.getProperty("suil.corpora", "");
        assumeFalse(corpora.isEmpty(), MISSING);
        return Path.of(corpora, name);
    }
}
