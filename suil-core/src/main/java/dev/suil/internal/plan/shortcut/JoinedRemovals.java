package dev.suil.internal.plan.shortcut;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.GroupReports;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;

/** Files, links and empty folders that pruning removes, with one command for the neighbours of one type in a folder. */
final class JoinedRemovals implements Shortcut {

    private static final int MOST_PATHS = 500;

    /** A command gets the names as arguments. */
    private static final int MOST_OF_NAMES = 60_000;

    private final List<Effect.Removed> paths = new ArrayList<>();
    private int names;

    @Override
    public boolean add(Operation operation, List<PlannedResource> changes) {
        List<? extends Effect> effects = Effect.in(operation);
        if (effects.size() != 1
                || !(effects.get(0) instanceof Effect.Removed removed)
                || operation.user() != null
                || paths.size() == MOST_PATHS
                || names > MOST_OF_NAMES) {
            return false;
        }
        paths.add(removed);
        names += removed.path().length();
        return true;
    }

    @Override
    public Operation operation(String summary) {
        StringBuilder script = new StringBuilder(OtherUsers.ENTER)
                .append(GroupReports.FUNCTIONS)
                .append("declined=" + DECLINED + " cut_off=" + CUT_OFF + "\n")
                .append(Bundled.script(JoinedRemovals.class, "joined-removals.sh"));
        String last = "";
        for (Effect.Removed one : paths) {
            String call = "\nsuil_remove_all " + one.type() + " " + Sh.quote(Check.parent(one.path()));
            script.append(call.equals(last) ? "" : call)
                    .append(' ')
                    .append(Sh.quote("./" + PathScript.name(one.path())));
            last = call;
        }
        return Operation.of(summary, script + "\n");
    }
}
