package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Bundled;

/**
 * The lists of the files that suil put into a folder. Only a file that is still as listed is suil's to take back.
 *
 * <p>Each line has a kind, two spaces, and a name such as {@code ./lib/a}. The kind of a regular file is its digest. Git
 * rewrites its own files, so they have the kind {@code git}, except for references. A name with a line break is never
 * suil's. An operation that fills a folder prints its list on descriptor 7 if {@code $suil_lists} is set. A folder
 * that archives share has a list for each stamp: see {@link ArchivePart}.
 */
public final class OwnFiles {
    public static final String FUNCTIONS =
            Bundled.script(OwnFiles.class, "own-files.sh") + Bundled.script(OwnFiles.class, "old-files.sh");

    private OwnFiles() {}
}
