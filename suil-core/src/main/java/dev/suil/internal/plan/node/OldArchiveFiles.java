package dev.suil.internal.plan.node;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.ClaimedPaths;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Lists what earlier archives have left in the folders of declared ones, as one row for each folder. */
public final class OldArchiveFiles {

    private OldArchiveFiles() {}

    /** @param wanted selects the archives */
    public static List<PlannedLeftover> rows(List<Desired> desired, Facts facts, Predicate<ResourceId> wanted) {
        Map<ResourceId, PlannedLeftover> rows = new LinkedHashMap<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (module.touched()
                        && BuiltInResource.innermost(item.declared().resource()) instanceof ArchiveResource archive
                        && !archive.removesOld()
                        && !archive.oldFiles(facts).isEmpty()
                        && wanted.test(item.id())) {
                    List<String> old =
                            ((ArchiveResource) new ClaimedPaths(desired).spared(archive, facts)).oldFiles(facts);
                    if (!old.isEmpty()) {
                        rows.putIfAbsent(item.id(), row(module.module(), archive.path(), old));
                    }
                }
            }
        }
        return List.copyOf(rows.values());
    }

    private static PlannedLeftover row(String module, String folder, List<String> old) {
        return new PlannedLeftover(
                module,
                Messages.text("OldArchiveFiles.name", folder),
                false,
                "kept",
                Messages.text("OldArchiveFiles.reason", DirectoryPurge.shown(folder, old)),
                false);
    }
}
