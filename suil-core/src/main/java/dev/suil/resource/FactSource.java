package dev.suil.resource;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads one type of fact from a node. One script reads all of a source's facts: for example, it lists the installed
 * packages once, however many are requested. Implementations are stateless, and equal only if they are the same object.
 *
 * @param <K> the type of the keys; must compare by value
 * @param <V> the type of the answers; must be immutable
 */
public interface FactSource<K, V> {

    /** The source's unique name, such as {@code file} or {@code package.apt}. */
    String name();

    /**
     * Returns a POSIX sh script that prints the answers for all {@code keys} on standard output. It must work with
     * BusyBox, read nothing from standard input, and change nothing. It must exit with status 0 even if it finds
     * nothing. Each script runs in its own subshell.
     */
    String script(List<K> keys);

    /**
     * Parses the script's output. Returns an answer for every key, even for objects that do not exist.
     *
     * @param output the bytes that the script printed
     * @throws ResourceType.BadResource if the output is invalid. Invalid output must never be treated as "absent"
     */
    Map<K, V> parse(byte[] output, List<K> keys);

    /**
     * Whether {@code value} is known. A predicted value may be unknown: for example, a package's contents are only
     * known after it is installed.
     */
    default boolean isKnown(V value) {
        return true;
    }

    /** Whether unrelated operations may change the answers, as they can with command results. */
    default boolean dependsOnAnything() {
        return false;
    }

    /**
     * Converts the value to maps, lists, strings, numbers and booleans for output and records. Long content is omitted
     * or replaced by its digest.
     */
    @Nullable
    Object shown(V value);
}
