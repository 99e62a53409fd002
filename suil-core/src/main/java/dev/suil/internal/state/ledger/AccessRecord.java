package dev.suil.internal.state.ledger;

import dev.suil.internal.prune.Grants;
import java.util.List;
import java.util.Map;

/**
 * What a host remembers of the access that one workspace gave. It outlives the accounts, keys and rules themselves.
 *
 * @param unrecorded the last revision that was applied before this record began; empty for none
 * @param grants by the ids of {@link Grants}
 */
public record AccessRecord(String unrecorded, Map<String, Span> grants) {

    /**
     * From when to when the data had a grant, as {@link Revisions#marking marks}.
     *
     * @param ended empty while it lasts
     * @param unaware whether the checkout that ended it had never had it, as an outdated one that rewrites a file of keys
     */
    public record Span(String module, List<String> given, List<String> ended, boolean unaware) {

        public boolean isRevoked() {
            return !ended.isEmpty() && !unaware;
        }

        public boolean mayReturn(Revisions checkout) {
            return ended.isEmpty() || checkout.includes(ended, given) || unaware && checkout.includes(given, List.of());
        }

        /** After an apply that declares it. A return starts anew: the checkouts from the time in between have not seen it. */
        public Span declared(String by, String latest, Revisions checkout) {
            boolean anew = given.isEmpty() || isRevoked() && checkout.includes(ended, given);
            return new Span(by, anew ? checkout.firstMarks(latest) : checkout.marking(given), List.of(), false);
        }

        /** @param named whether the run asks for its removal by name */
        public Span dropped(boolean named, Revisions checkout) {
            if (isRevoked()) {
                // The end may have been committed or rewritten since. A checkout from before the grant says nothing
                // about it, and a grant without marks is older than every commit.
                return given.isEmpty() || checkout.includes(ended, given) || checkout.includes(given, List.of())
                        ? new Span(module, given, checkout.marking(ended), false)
                        : this;
            } else if (checkout.mayInclude(given)) {
                return new Span(module, given, checkout.marking(List.of()), false);
            } else if (named) {
                // No patch of this history removes the grant, so a checkout can have them all and the grant too.
                return new Span(
                        module,
                        given,
                        List.of(Revisions.withoutPatches(
                                checkout.marking(List.of()).get(0))),
                        false);
            }
            return ended.isEmpty() ? new Span(module, given, checkout.marking(ended), true) : this;
        }
    }
}
