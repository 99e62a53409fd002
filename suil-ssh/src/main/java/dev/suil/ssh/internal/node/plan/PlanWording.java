package dev.suil.ssh.internal.node.plan;

import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.support.text.ReleasedText;
import dev.suil.internal.support.text.Wording;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.SavedPlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a saved plan into today's wording, so that only what it does is compared. */
public final class PlanWording {
    private static final Pattern SHORTENED = Pattern.compile("(?s)(.*) and \\d+ more");

    private final Wording wording;

    /** Releases up to 0.4.0 did not show the mode of a file that an edit creates. */
    private final boolean showsNewModes;

    PlanWording(SavedPlan plan) {
        wording = plan.messages().isEmpty() ? Released.WORDING : new Wording(plan.messages());
        showsNewModes = !Objects.toString(plan.suil(), "0.1.0").matches("0\\.[1-4]\\..*");
    }

    private static final class Released {
        static final Wording WORDING = new Wording(ReleasedText.messages());
    }

    /** The messages that a plan of these nodes stores. */
    public static Map<String, String> messages(List<PlannedNode> nodes) {
        Set<String> strings = new HashSet<>();
        for (PlannedNode node : nodes) {
            strings.addAll(node.risks());
            for (PlannedNode.Resource step : node.resources()) {
                if (isRemoval(step)) {
                    strings.add(step.resource());
                }
                strings.addAll(step.operations());
                step.changes().stream()
                        .flatMap(change -> Stream.of(
                                change.what(),
                                Objects.toString(change.from(), ""),
                                Objects.toString(change.to(), ""),
                                heading(change)))
                        .forEach(strings::add);
            }
        }
        return Wording.usedIn(strings);
    }

    /** Returns {@code reviewed} with the text of {@code now} wherever both say the same. */
    PlannedNode translate(PlannedNode reviewed, PlannedNode now) {
        Map<String, PlannedNode.Resource> steps = new HashMap<>();
        now.resources().forEach(step -> steps.putIfAbsent(step.resource(), step));
        return new PlannedNode(
                reviewed.name(),
                reviewed.phase(),
                reviewed.result(),
                reviewed.message(),
                reviewed.commands(),
                reviewed.resources().stream()
                        .map(old -> (isRemoval(old) && !steps.containsKey(old.resource())
                                        ? now.resources().stream()
                                        : Stream.ofNullable(steps.get(old.resource())))
                                .filter(step -> isSameStep(old, step))
                                .findFirst()
                                .map(step -> translateStep(old, step))
                                .orElse(old))
                        .toList(),
                reviewed.handlers(),
                Stream.concat(
                                translateAll(reviewed.risks(), now.risks()).stream(),
                                now.risks().stream().filter(PlanWording::isImplied))
                        .distinct()
                        .toList(),
                reviewed.leftovers());
    }

    private PlannedNode.Resource translateStep(PlannedNode.Resource old, PlannedNode.Resource now) {
        return new PlannedNode.Resource(
                old.module(),
                now.resource(),
                old.place(),
                translateChanges(old.changes(), now.changes()),
                translateAll(old.operations(), now.operations()),
                old.undecided(),
                old.digest(),
                old.title());
    }

    private List<ShownChange> translateChanges(List<ShownChange> old, List<ShownChange> now) {
        List<ShownChange> translated = old.stream()
                .map(change -> now.stream()
                        .filter(other -> isSameChange(change, other))
                        .findFirst()
                        .orElse(change))
                .toList();
        List<ShownChange> withoutNewModes = now.stream()
                .filter(change -> change.from() != null || !change.what().matches("(.* )?mode"))
                .toList();
        return !showsNewModes && translated.equals(withoutNewModes) ? now : translated;
    }

    private List<String> translateAll(List<String> old, List<String> now) {
        return old.stream()
                .map(text -> now.stream()
                        .filter(other -> wording.isSame(text, other))
                        .findFirst()
                        .orElse(text))
                .toList();
    }

    /** Released versions did not show this risk. It follows from a field, which the digest of its step covers. */
    private static boolean isImplied(String risk) {
        return Wording.occurs("UserAbsent.homeLost", risk);
    }

    /** Only a removal can have a message in its name. */
    private boolean isSameStep(PlannedNode.Resource old, PlannedNode.Resource now) {
        return isRemoval(old)
                ? wording.isSame(old.resource(), now.resource())
                : old.resource().equals(now.resource());
    }

    static boolean isRemoval(PlannedNode.Resource step) {
        return step.resource().startsWith(Removing.TYPE + " ");
    }

    private boolean isSameChange(ShownChange old, ShownChange now) {
        return old.secret() == now.secret()
                && isSame(old.what(), now.what())
                && (isSame(old.from(), now.from()) || isShortened(old, now))
                && isSame(old.to(), now.to())
                && isSame(heading(old), heading(now))
                && Objects.equals(content(old), content(now));
    }

    /** Releases up to 0.3.0 named five of the files that go. The risk of the step has their number. */
    private static boolean isShortened(ShownChange old, ShownChange now) {
        Matcher some = SHORTENED.matcher(Objects.toString(old.from(), ""));
        return old.what().matches("(.* )?(others|files)")
                && some.matches()
                && Objects.toString(now.from(), "").startsWith(some.group(1) + ", ");
    }

    private boolean isSame(@Nullable String old, @Nullable String now) {
        return old == null || now == null ? Objects.equals(old, now) : wording.isSame(old, now);
    }

    /** The first line of a diff. The others are the content of a file, and have no messages. */
    private static String heading(ShownChange change) {
        return Objects.toString(change.diff(), "").lines().findFirst().orElse("");
    }

    private static @Nullable String content(ShownChange change) {
        String diff = change.diff();
        return diff == null ? null : diff.substring(heading(change).length());
    }
}
