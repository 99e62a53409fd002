package dev.suil.cli.render;

import dev.suil.internal.workspace.ReadyModules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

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

    /** The layout for the modules of {@code workspace}. */
    public static Layout of(Path workspace, int width, Diffs diffs) {
        return new Layout(
                width,
                diffs,
                module -> ReadyModules.folder(module).isPresent()
                        && !Files.exists(workspace.resolve("modules").resolve(module)));
    }

    /** Nobody needs to read what a ready module writes into its own new files. */
    boolean isBrief(String module) {
        return diffs != Diffs.FULL && ready.test(module);
    }
}
