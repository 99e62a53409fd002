package dev.suil.internal.step;

import dev.suil.plan.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a report may count in the one row of a copied folder.
 *
 * @param entries the ids of the steps that copy into it, and of the directory itself
 * @param leftovers the names of the leftovers in it that give no access
 * @param purged how many files and links its purge deletes; 0 if it deletes anything that was never declared
 */
public record FolderSummary(String path, List<String> entries, List<String> leftovers, int purged) {

    /** Fewer files that come or go are named. */
    public static final int MANY = 8;

    private static final String DIRECTORY = "directory";

    /** The ids of its entries, and of the steps that prune its leftovers. */
    public Stream<String> steps() {
        return Stream.concat(entries.stream(), leftovers.stream().map(name -> PlannedResource.LEFTOVER + " " + name));
    }

    public boolean isItself(StepSummary step) {
        return isFolder(step) && step.name().equals(path);
    }

    /** Also for the removal of one. */
    public static boolean isFolder(StepSummary step) {
        return step.type().equals(DIRECTORY);
    }

    /** Stands for it if only its entries change. */
    public StepSummary asStep(String module) {
        return StepSummary.of(module, DIRECTORY, path, Step.Kind.CHANGE, StepRole.FOLDER);
    }
}
