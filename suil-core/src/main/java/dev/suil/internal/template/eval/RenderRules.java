package dev.suil.internal.template.eval;

import dev.suil.problem.Problem;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How the templates of a module or a phase treat their values, and who watches them.
 *
 * @param numberKeys the keys of the data that Ansible reads as numbers
 * @param warnings receives the results that the author hardly expects; null if nobody asks
 * @param reads records what is read, and allows {@link Unknown} values; null for a node that has a host
 * @param printed finds the facts that are printed; null if nobody asks
 */
public record RenderRules(
        Author author,
        Set<String> numberKeys,
        @Nullable Consumer<Problem> warnings,
        @Nullable RecordedReads reads,
        @Nullable PrintedFacts printed) {

    public static final RenderRules PLAIN = of(Author.MODULE);

    /** Where the templates are written. */
    public enum Author {
        MODULE,
        /** Its conditions are written for the digests of secrets. */
        READY_MODULE,
        /** A module as the releases with format 2 read it, for a comparison. They took the text {@code no} for true. */
        FORMAT_TWO,
        /** The condition of a phase, in which a missing key is empty. */
        PHASE
    }

    public static RenderRules of(Author author) {
        return new RenderRules(author, Set.of(), null, null, null);
    }

    public RenderRules inFormatTwo() {
        return author == Author.MODULE
                ? new RenderRules(Author.FORMAT_TWO, numberKeys, warnings, reads, printed)
                : this;
    }

    public RenderRules recording(RecordedReads into) {
        return new RenderRules(author, numberKeys, warnings, into, printed);
    }

    public RenderRules reportingTo(PrintedFacts facts) {
        return new RenderRules(author, numberKeys, warnings, reads, facts);
    }

    public RenderRules warning(Set<String> keys, Consumer<Problem> receiver) {
        return new RenderRules(author, keys, receiver, null, null);
    }
}
