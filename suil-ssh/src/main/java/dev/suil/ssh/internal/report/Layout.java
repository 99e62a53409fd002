package dev.suil.ssh.internal.report;

import dev.suil.internal.workspace.ReadyModules;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How changes are shown.
 *
 * @param width the columns of the terminal
 * @param ready whether a module is one of those that come with suil
 */
public record Layout(int width, Diffs diffs, Predicate<String> ready) {

    /** A layout that shows all modules alike. */
    public Layout(int width, Diffs diffs) {
        this(width, diffs, module -> false);
    }

    /** @param workspace tells ready modules from its own; null to show all modules alike */
    public static Layout of(@Nullable Path workspace, int width, Diffs diffs) {
        if (workspace == null) {
            return new Layout(width, diffs);
        }
        Map<String, Boolean> known = new HashMap<>();
        return new Layout(
                width,
                diffs,
                name -> known.computeIfAbsent(
                        name,
                        module -> ReadyModules.folder(module).isPresent()
                                && !Files.exists(workspace.resolve("modules").resolve(module))));
    }

    /** Nobody needs to read what a ready module writes into its own new files. */
    boolean isBrief(String module) {
        return diffs != Diffs.FULL && ready.test(module);
    }
}
