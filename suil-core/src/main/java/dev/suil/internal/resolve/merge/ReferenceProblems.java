package dev.suil.internal.resolve.merge;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.WrittenText;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The problems of references that cannot be resolved. */
final class ReferenceProblems {

    /** The maximum number of references that the message about a cycle shows. */
    private static final int SHOWN = 6;

    private ReferenceProblems() {}

    /**
     * @param found how many segments of {@code wanted} exist
     * @param similar the key that is most similar to the next segment
     */
    static Problem missing(Reference reference, KeyPath wanted, int found, Optional<String> similar) {
        KeyPath parent = new KeyPath(wanted.segments().subList(0, found));
        KeyPath rest = new KeyPath(
                wanted.segments().subList(found + 1, wanted.segments().size()));
        List<String> keys = new ArrayList<>(similar.stream().toList());
        if (found == 0) {
            keys.addAll(rest.isRoot() ? List.of("node", "role") : List.of("labels"));
        }
        return Problem.of(
                        ProblemCode.REF_MISSING, reference.origin(), Messages.text("ReferenceProblems.missing", wanted))
                .withHint(Suggest.nearest(wanted.segments().get(found), keys)
                        .map(near -> Messages.text(
                                "Suggest.didYouMean", parent.child(near).join(rest)))
                        .orElse(Messages.text("ReferenceProblems.missingHint")));
    }

    static Problem empty(Reference reference, KeyPath wanted, Written value) {
        return Problem.of(ProblemCode.REF_MISSING, reference.origin(), Messages.text("ReferenceProblems.empty", wanted))
                .withOther(value.origin())
                .withHint(Messages.text("ReferenceProblems.emptyHint"));
    }

    static Problem notSingle(Reference reference, KeyPath wanted, Written value) {
        return Problem.of(
                        ProblemCode.REF_BAD_VALUE,
                        reference.origin(),
                        Messages.text("ReferenceProblems.notSingle", wanted, Kinds.one(value)))
                .withOther(value.origin())
                .withHint(Messages.text("ReferenceProblems.notSingleHint"));
    }

    static Problem intoLookup(Reference reference, KeyPath wanted, LookupMarker marker) {
        return Problem.of(
                        ProblemCode.REF_BAD_VALUE,
                        reference.origin(),
                        Messages.text("ReferenceProblems.intoLookup", wanted))
                .withOther(marker.origin())
                .withHint(Messages.text("ReferenceProblems.intoLookupHint"));
    }

    /** The same problem, no matter at which of its references the cycle was entered. */
    static Problem cycle(List<Reference> cycle) {
        List<Reference> round = new ArrayList<>(cycle);
        Comparator<Origin> order = Comparator.comparing((Origin place) -> place.file())
                .thenComparingInt(Origin::line)
                .thenComparingInt(Origin::column);
        List<Origin> places = round.stream().map(Reference::origin).toList();
        Collections.rotate(round, -places.indexOf(Collections.min(places, order)));
        String way = round.stream()
                .limit(SHOWN)
                .map(WrittenText::of)
                .collect(Collectors.joining(" -> ", "", round.size() > SHOWN ? " -> ..." : ""));
        return Problem.of(ProblemCode.REF_CYCLE, round.get(0).origin(), Messages.text("ReferenceProblems.cycle", way))
                .withOther(
                        round.size() == 1 ? null : round.get(round.size() - 1).origin())
                .withHint(Messages.text("ReferenceProblems.cycleHint"));
    }

    static Problem tooLarge(Reference reference, int longest) {
        return Problem.of(ProblemCode.YAML_LIMIT, reference.origin(), Messages.text("ReferenceProblems.tooLarge"))
                .withHint(Messages.text("ReferenceProblems.tooLargeHint", Contents.MAX_DEPTH, longest));
    }
}
