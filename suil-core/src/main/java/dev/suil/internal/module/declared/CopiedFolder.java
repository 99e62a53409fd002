package dev.suil.internal.module.declared;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The resources that one {@code directory} item with a {@code source} has declared.
 *
 * @param start the position of the directory itself among the items of its module
 * @param items the directory, its entries, and the removals that stand between them
 */
public record CopiedFolder(String path, int start, List<Desired.Item> items) {

    public static List<CopiedFolder> in(List<Desired.Item> items) {
        List<CopiedFolder> folders = new ArrayList<>();
        int at = 0;
        while (at < items.size()) {
            int end = at + 1;
            if (BuiltInResource.innermost(items.get(at).applied()) instanceof DirectoryResource folder) {
                int last = lastEntry(items, at, folder.path());
                if (last > at && items.get(at).declared().fields().containsKey("source")) {
                    end = last + 1;
                    folders.add(new CopiedFolder(folder.path(), at, items.subList(at, end)));
                }
            }
            at = end;
        }
        return folders;
    }

    private static int lastEntry(List<Desired.Item> items, int start, String path) {
        int last = start;
        for (int at = start + 1; at < items.size(); at++) {
            Desired.Item item = items.get(at);
            ResourceId id = BuiltInResource.innermost(item.applied()).id();
            if (id.type().equals(PlannedResource.LEFTOVER) || id.equals(new ResourceId("rotation", path))) {
                continue;
            } else if (!id.name().startsWith(path + "/")
                    || !Objects.equals(
                            item.declared().place(), items.get(start).declared().place())) {
                break;
            }
            last = at;
        }
        return last;
    }

    /** The position after its last entry. */
    public int end() {
        return start + items.size();
    }

    public Desired.Item directory() {
        return items.get(0);
    }
}
