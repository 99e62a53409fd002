package dev.suil.internal.plan.node;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.ClaimedPaths;
import dev.suil.internal.prune.SyncedFolders;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the synced folders whose removals wait, or go only because the run overrules a doubt. Each has one row. */
public final class WaitingFiles {

    private WaitingFiles() {}

    public static List<PlannedLeftover> rows(List<Desired> desired, Facts facts) {
        List<PlannedLeftover> rows = new ArrayList<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.touched() ? module.resources() : List.<Desired.Item>of()) {
                SyncedFolder.of(item.declared().resource())
                        .filter(folder -> folder.mayRemove(facts))
                        .flatMap(folder -> SyncedFolder.of(new ClaimedPaths(desired).spared(folder, facts)))
                        .flatMap(folder -> row(module.module(), folder, facts))
                        .ifPresent(rows::add);
            }
        }
        return rows.stream().distinct().toList();
    }

    private static Optional<PlannedLeftover> row(String module, SyncedFolder folder, Facts facts) {
        String name = SyncedFolders.name(folder.path());
        try {
            return folder.policy().isOverruled()
                    ? Optional.of(new PlannedLeftover(module, name, false, "pruned", null, false))
                    : folder.doubt(facts).map(why -> new PlannedLeftover(module, name, false, "kept", why, true));
        } catch (PlanException e) {
            return Optional.empty(); // its step reports it
        }
    }
}
