package dev.suil.ssh.internal.node.plan;

import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a plan of suil 0.2.0, whose digests cover scripts, into today's terms. */
public final class OlderPlan {
    /** The types whose scripts changed between the formats 1 and 2. A plan shows all that they do. */
    private static final Pattern CORRECTED =
            Pattern.compile("(certificate|mount|service|firewall|hostname|timezone|locale|repository"
                    + "|(postgresql|mariadb)_(database|user)) .*");

    private final boolean firstFormat;
    private final Map<String, String> scripts;
    private final Set<String> shownInFull;

    /**
     * @param scripts the digests that 0.2.0 would compute now, for the steps that it would plan
     * @param shownInFull more steps that format 1 sent in another way: large files and built-in handlers
     */
    public OlderPlan(int format, Map<String, String> scripts, Set<String> shownInFull) {
        this.firstFormat = format == 1;
        this.scripts = scripts;
        this.shownInFull = shownInFull;
    }

    public static boolean is(SavedPlan plan) {
        return plan.format() == 1 || "0.2.0".equals(plan.suil());
    }

    /**
     * Returns {@code now} as 0.2.0 would have saved it. That version left out the commands that were not due yet, and
     * showed the others as certain.
     *
     * @param newRisks the risks that it did not know
     */
    public PlannedNode asSaved(PlannedNode now, PlannedNode reviewed, Predicate<String> newRisks) {
        return new PlannedNode(
                now.name(),
                now.phase(),
                now.result(),
                now.message(),
                now.commands(),
                now.resources().stream()
                        .flatMap(resource -> asSaved(resource, reviewed).stream())
                        .toList(),
                now.handlers().stream()
                        .flatMap(handler -> asSaved(handler, reviewed).stream())
                        .toList(),
                firstFormat
                        ? List.of()
                        : now.risks().stream().filter(newRisks.negate()).toList());
    }

    private Optional<PlannedNode.Resource> asSaved(PlannedNode.Resource now, PlannedNode reviewed) {
        String step = now.resource();
        boolean hidden = now.changes().stream()
                .anyMatch(change -> change.secret() || change.what().contains("password"));
        return reviewed.resources().stream()
                .filter(old -> old.resource().equals(step))
                .findFirst()
                .map(old -> new PlannedNode.Resource(
                        now.module(),
                        step,
                        now.place(),
                        now.changes(),
                        now.operations(),
                        now.undecided() && old.undecided(),
                        digest(step, old.digest(), hidden)))
                .or(() -> Optional.of(now).filter(added -> !added.undecided() || scripts.containsKey(step)));
    }

    private Optional<PlannedNode.Handler> asSaved(PlannedNode.Handler now, PlannedNode reviewed) {
        String step = "handler " + now.module() + "/" + now.handler();
        return reviewed.handlers().stream()
                .filter(old ->
                        old.module().equals(now.module()) && old.handler().equals(now.handler()))
                .findFirst()
                .map(old -> new PlannedNode.Handler(
                        now.module(), now.handler(), old.undecided(), digest(step, old.digest(), false)))
                .or(() -> Optional.of(now).filter(added -> !added.undecided() || scripts.containsKey(step)));
    }

    private @Nullable String digest(String step, @Nullable String reviewed, boolean hidden) {
        boolean corrected = firstFormat
                && !hidden
                && (shownInFull.contains(step) || CORRECTED.matcher(step).matches());
        return corrected || reviewed == null ? reviewed : scripts.get(step);
    }
}
