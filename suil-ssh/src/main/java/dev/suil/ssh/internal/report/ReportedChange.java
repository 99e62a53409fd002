package dev.suil.ssh.internal.report;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.step.ChangeFacts;
import dev.suil.internal.step.ChangeFacts.Trait;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.text.ChangeMask;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The values of one change, with what they mean. Older plans and records get their mask here. */
record ReportedChange(ShownChange shown, ChangeFacts facts) {

    /** A record leaves out the values of a step that was never sent. */
    static List<ReportedChange> of(List<ShownChange> values, List<ChangeFacts> facts) {
        return IntStream.range(0, values.size())
                .mapToObj(at -> new ReportedChange(
                        ChangeMask.of(values.get(at)),
                        values.size() == facts.size() ? facts.get(at) : ChangeFacts.PLAIN))
                .toList();
    }

    String what() {
        return shown.what();
    }

    boolean is(Trait trait) {
        return facts.is(trait);
    }

    /** Its unified diff, or the declared lines in place of one; empty if it has no lines. */
    Optional<String> lines() {
        return Optional.ofNullable(shown.secret() || shown.diff() == null ? shown.preview() : shown.diff())
                .filter(DiffLines::hasLines)
                .map(ContentDiff::withoutLoneCr);
    }
}
