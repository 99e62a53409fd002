package dev.suil.internal.types.folder;

import dev.suil.internal.types.file.DirectoryRemoval;
import dev.suil.internal.types.file.PathNote;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.source.TreeRemoval;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes the unchanged files of a synced folder, and the folder if it has no others. The host stores it as a directory with a second argument, so the
 * folder keeps its past if {@code sync} is added or taken away.
 */
public record SyncRemoval(String path) implements Removable {

    private static final String EMPTY = "empty";

    static Removal stated(String path) {
        return Removal.of("directory", path, "sync");
    }

    public static boolean is(Removal removal) {
        return removal.kind().equals("directory") && removal.arguments().indexOf("sync") == 1;
    }

    /** No file in the folder names its version. */
    private TreeRemoval tree() {
        return new TreeRemoval(path, ".");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path), FolderListings.filling(path));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(new DirectoryRemoval(path).readsToPrune());
        List.of(tree().reads(), tree().readsToPrune(), tree().readsOfOwnFiles()).forEach(reads::addAll);
        return reads;
    }

    private String filling(Facts facts) {
        return facts.get(FolderListings.filling(path)).filling();
    }

    @Override
    public Optional<String> note(Facts facts) {
        FileState is = facts.get(FilesSource.attributes(path));
        return PathNote.of(is).map(note -> is.isDirectory() ? note + filling(facts) : note);
    }

    @Override
    public boolean exists(Facts facts) {
        return facts.get(FilesSource.attributes(path)).isDirectory();
    }

    @Override
    public boolean isCostly() {
        return true;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (!tree().exists(facts)) {
            return new DirectoryRemoval(path).prune(past, facts);
        }
        String found = past.found() != null && past.found().endsWith(":" + EMPTY) ? EMPTY : past.found();
        return tree().pruneOwnFiles(new Past(found, past.left(), past.going(), past.declared()), facts);
    }

    @Override
    public Footprint footprint() {
        return tree().footprint();
    }

    @Override
    public boolean goesAfterOthers() {
        return true;
    }

    @Override
    public boolean goesAfter(Removable other, Facts facts) {
        return new DirectoryRemoval(path).goesAfter(other, facts);
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
