package dev.suil.ssh.internal.record;

import dev.suil.internal.plan.PlanDigests;
import dev.suil.ssh.PlannedNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets a plan in format 1 apply although some of suil's own scripts, and so their digests, were corrected since. This
 * covers only steps whose effect the plan shows in full. All other digests must still match.
 */
public final class OlderPlan {

    private static final Pattern CORRECTED =
            Pattern.compile("(certificate|mount|service|firewall|hostname|timezone|locale|repository"
                    + "|(postgresql|mariadb)_(database|user)) .*");

    private OlderPlan() {}

    /**
     * Returns {@code reviewed} with today's digests for the corrected scripts. That format has no risks.
     *
     * @param streamed the resources whose large content is now sent in another way
     */
    public static PlannedNode updated(
            PlannedNode reviewed, Map<String, String> digests, Set<String> streamed, List<String> risks) {
        return new PlannedNode(
                reviewed.name(),
                reviewed.phase(),
                reviewed.result(),
                reviewed.message(),
                reviewed.commands(),
                reviewed.resources().stream()
                        .map(old -> updated(old, digests, streamed))
                        .toList(),
                reviewed.handlers().stream().map(old -> updated(old, digests)).toList(),
                risks);
    }

    private static PlannedNode.Resource updated(
            PlannedNode.Resource old, Map<String, String> digests, Set<String> streamed) {
        boolean hidden = old.changes().stream()
                .anyMatch(change -> change.secret() || change.what().contains("password"));
        if (hidden
                || !(streamed.contains(old.resource())
                        || CORRECTED.matcher(old.resource()).matches())) {
            return old;
        }
        return new PlannedNode.Resource(
                old.module(),
                old.resource(),
                old.place(),
                old.changes(),
                old.operations(),
                old.undecided(),
                digests.get(old.resource()));
    }

    private static PlannedNode.Handler updated(PlannedNode.Handler old, Map<String, String> digests) {
        @Nullable String now = digests.get("handler " + old.module() + "/" + old.handler());
        return now != null && PlanDigests.isOfBuiltInHandler(old.handler(), now)
                ? new PlannedNode.Handler(old.module(), old.handler(), old.undecided(), now)
                : old;
    }
}
