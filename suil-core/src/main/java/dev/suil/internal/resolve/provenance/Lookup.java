package dev.suil.internal.resolve.provenance;

import dev.suil.internal.support.data.LookupMarker;
import java.util.List;

/**
 * A {@code !LOOKUP} in the explained value, with the answer from each node.
 *
 * @param marker the lookup as written
 * @param answers one for each searched node, sorted by name, including nodes that were skipped
 */
public record Lookup(LookupMarker marker, List<LookupAnswer> answers) {

    public Lookup {
        answers = List.copyOf(answers);
    }

    /** The number of values that the lookup found. */
    public int count() {
        return answers.stream().mapToInt(answer -> answer.values().size()).sum();
    }
}
