package dev.suil.cli.apply;

import dev.suil.internal.workspace.FileTrees;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ten times the leftovers may cost twelve times as much, as {@link GrowthTest} measures it. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
@Needs(linux = true)
final class RemovalGrowthTest extends GrowingHost {

    @Test
    void renamedFiles() throws Exception {
        check(100, size -> {
            module("m", """
                    resources: [{directory: HOST/site, source: site, notify: load}]
                    handlers: {load: {command: 'true'}}
                    """);
            build("old", size);
            apply();
            FileTrees.delete(workspace().resolve("modules/m/files/site"));
            build("new", size);
            measure("listed", DRY_RUN, "can be pruned");
            measure("dry run", DRY_RUN + " --prune", "1 would change");
            measure("release", APPLY + " --prune", "1 changed");
            resources();
            measure("whole folder", APPLY + " --prune", "1 changed");
        });
    }

    @Test
    void syncedFiles() throws Exception {
        check(100, size -> {
            resources("{directory: HOST/site, source: site, sync: yes, purge: yes}");
            build("old", size);
            measure("first apply", APPLY, "1 changed");
            measure("nothing to do", APPLY, "nothing to do");
            FileTrees.delete(workspace().resolve("modules/m/files/site"));
            build("new", size);
            measure("dry run", DRY_RUN, "1 would change");
            measure("release", APPLY, "1 changed");
        });
    }

    private void build(String name, int size) throws IOException {
        for (int i = 0; i < size; i++) {
            write("modules/m/files/site/" + name + i / 50 + "/" + name + i, name + i);
        }
    }
}
