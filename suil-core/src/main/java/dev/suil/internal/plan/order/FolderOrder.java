package dev.suil.internal.plan.order;

import dev.suil.internal.module.declared.CopiedFolder;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Orders the steps of a copied folder, so that no file in it ever refers to a missing one: new names, then the files that
 * are replaced, then the purge. A removal that makes room stays before its successor, which is a new name.
 */
public final class FolderOrder {

    private enum Turn {
        ADD,
        REPLACE,
        PURGE
    }

    private FolderOrder() {}

    /** @param facts is asked when a folder has its turn, so it knows of the steps before */
    public static Iterable<Desired.Item> of(List<Desired.Item> declared, Supplier<Facts> facts) {
        Map<Integer, CopiedFolder> folders = new HashMap<>();
        CopiedFolder.in(declared).forEach(folder -> folders.put(folder.start(), folder));
        return folders.isEmpty()
                ? declared
                : () -> new Iterator<>() {
                    private final List<Desired.Item> items = new ArrayList<>(declared);
                    private int at;

                    @Override
                    public boolean hasNext() {
                        return at < items.size();
                    }

                    @Override
                    public Desired.Item next() {
                        CopiedFolder folder = folders.get(at);
                        if (folder != null) {
                            sort(items.subList(at, folder.end()), facts.get());
                        }
                        return items.get(at++);
                    }
                };
    }

    private static void sort(List<Desired.Item> items, Facts facts) {
        items.sort(Comparator.comparing(item -> turn(BuiltInResource.innermost(item.applied()), facts)));
    }

    private static Turn turn(Resource resource, Facts facts) {
        if (resource instanceof FileResource file) {
            return state(FilesSource.digest(file.path()), facts).isFile() ? Turn.REPLACE : Turn.ADD;
        } else if (resource instanceof LinkResource link) {
            return state(FilesSource.attributes(link.path()), facts).type() == FileState.Type.LINK
                    ? Turn.REPLACE
                    : Turn.ADD;
        }
        return resource instanceof DirectoryResource folder && folder.purge() && isReady(folder, facts)
                ? Turn.PURGE
                : Turn.ADD;
    }

    /** The step that purges also creates the folder and sets its mode, which decides who reads and what is inherited. */
    private static boolean isReady(DirectoryResource folder, Facts facts) {
        FileState is = state(FilesSource.attributes(folder.path()), facts);
        return is.isDirectory()
                && folder.attributes().on(is, FileState.Type.DIRECTORY, is.modeText()).changes(is).stream()
                        .noneMatch(change -> change.aspect() == StepChange.Aspect.MODE);
    }

    private static FileState state(Fact<FileKey, FileState> fact, Facts facts) {
        return facts.has(fact) ? facts.get(fact) : FileState.UNKNOWN;
    }
}
