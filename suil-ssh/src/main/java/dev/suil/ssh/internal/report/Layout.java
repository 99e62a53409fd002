package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How changes are shown.
 *
 * @param width the columns of the terminal
 * @param verbose whether each step is shown with its operations
 * @param ready whether a module is one of those that come with suil
 */
public record Layout(int width, Diffs diffs, boolean verbose, Predicate<String> ready) {

    /** More nodes than this are counted. */
    private static final int NAMED = 3;

    /** @param workspace tells ready modules from its own; null to show all modules alike */
    public static Layout of(@Nullable Path workspace, int width, Diffs diffs, boolean verbose) {
        Map<String, Boolean> known = new HashMap<>();
        return new Layout(
                width,
                diffs,
                verbose,
                name -> workspace != null
                        && !name.isEmpty()
                        && known.computeIfAbsent(
                                name,
                                module -> ReadyModules.folder(module).isPresent()
                                        && !Files.exists(
                                                workspace.resolve("modules").resolve(module))));
    }

    /** Whether a row can stand for several steps. */
    boolean folds() {
        return diffs != Diffs.FULL && !verbose;
    }

    /** Whether only the effect of the module is shown. */
    boolean isBrief(String module) {
        return folds() && ready.test(module);
    }

    /** Such as {@code 30 nodes: db-01, db-02, web-01 and 27 more}. */
    public String names(List<String> nodes) {
        return !folds() || nodes.size() <= NAMED + 1
                ? String.join(", ", nodes)
                : Messages.count(nodes.size(), "node") + ": " + some(nodes);
    }

    /** The first few names, and the number of the others. */
    String some(List<String> names) {
        return !folds() || names.size() <= NAMED + 1
                ? String.join(", ", names)
                : Messages.text("Overview.others", String.join(", ", names.subList(0, NAMED)), names.size() - NAMED);
    }
}
