package dev.suil.internal.step;

import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shortens a list of leftovers: many in one copied folder get one name with their number. */
public final class FolderNames {

    private FolderNames() {}

    /** The short name of each of {@code leftovers} that has one. */
    public static Map<String, String> of(List<String> leftovers, List<FolderSummary> folders) {
        Set<String> listed = new HashSet<>(leftovers);
        Map<String, String> names = new HashMap<>();
        for (FolderSummary folder : folders) {
            List<String> own =
                    folder.leftovers().stream().filter(listed::contains).toList();
            long files =
                    own.stream().filter(name -> !name.startsWith("directory ")).count();
            if (files >= FolderSummary.MANY) {
                String name = Messages.text("FolderNames.files", files, folder.path());
                own.forEach(one -> names.put(one, name));
            }
        }
        return names;
    }
}
