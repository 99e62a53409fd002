package dev.suil.internal.released;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.system.MountResource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;

/** Warns during a run if a module may rely on a meaning that suil 0.1 had. */
public final class UpgradeWarnings {

    private UpgradeWarnings() {}

    /** @param upgraded whether suil 0.1 made the last apply on the host */
    public static List<Problem> of(List<LoadedModule> modules, List<Desired> desired, Facts facts, boolean upgraded) {
        List<Problem> warnings = new ArrayList<>();
        if (upgraded) {
            modules.forEach(module -> warnings.addAll(module.warnings()));
        }
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (module.touched()
                        && item.applied() instanceof MountResource mount
                        && mount.omitsMounted()
                        && (upgraded || mount.addsUnmountedEntry(facts))) {
                    warnings.add(Problem.of(
                                    ProblemCode.MODULE_UPGRADE,
                                    item.declared().place(),
                                    Messages.text("UpgradeWarnings.mount", item.id()))
                            .withHint(Messages.text("UpgradeWarnings.mountHint")));
                }
            }
        }
        return warnings;
    }
}
