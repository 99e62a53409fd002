package dev.suil.internal.state.memory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The words in {@link HostMemory#asserts}. An assertion's key is its name and a digest of its question. Its value has the
 * digests of the obstacles that an apply caused.
 */
public final class AssertionMarks {

    /** A change was started, and its result has not been judged. */
    public static final String UNJUDGED = "?";

    /** Beside {@link #UNJUDGED}, before the digest of an obstacle that was there before that change. */
    public static final String BEFORE = "~";

    private AssertionMarks() {}

    /** The key that stands for the assertion of this name, whatever it asks. */
    public static String byName(String key) {
        return key.substring(0, key.lastIndexOf(' ') + 1) + "*";
    }

    /** Returns {@code stored} with an entry for each of {@code keys} that it knows only {@link #byName by name}. */
    public static Map<String, Set<String>> adopted(Map<String, Set<String>> stored, List<String> keys) {
        Map<String, Set<String>> adopted = new HashMap<>(stored);
        keys.forEach(key -> adopted.computeIfAbsent(key, any -> stored.get(byName(key))));
        return adopted;
    }
}
