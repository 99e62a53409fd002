package dev.suil.internal.step;

import java.util.List;

/**
 * What a report may count in the one row of a copied folder.
 *
 * @param entries the ids of the steps that copy into it, and of the directory itself
 * @param leftovers the names of the leftovers in it that give no access
 * @param purged how many files and links its purge deletes; 0 if it deletes anything that was never declared
 */
public record FolderFacts(String path, List<String> entries, List<String> leftovers, int purged) {

    /** Fewer files that come or go are named. */
    public static final int MANY = 8;
}
