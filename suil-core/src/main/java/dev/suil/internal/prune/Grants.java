package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.AccessLists;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Splits an object into the pieces of access that can end on their own. Hosts store these ids, so they must not change. */
public final class Grants {

    private Grants() {}

    /** Just {@code key} for an object that gives access as a whole; nothing for one that gives none. */
    static List<String> of(String key, Removal removal, NodeContext host) {
        Removable removable = Removables.of(removal, host);
        if (!removal.access() && !removable.givesAccess()) {
            return List.of();
        } else if (removable instanceof FileRemoval file
                && (!file.written().isEmpty() || file.part() == FileRemoval.Part.ATTRIBUTES)) {
            return lines(file.path(), file.marks());
        }
        List<String> words = removal.arguments();
        return switch (removable.givesAccess() ? removal.kind() : "") {
            case "line" -> lines(words.get(0), words.subList(1, 2));
            case "block" ->
                Stream.concat(Stream.of(key), lines(words.get(0), words.subList(2, words.size())).stream())
                        .toList();
            case "postgresql privileges" ->
                Stream.of("read", words.get(3))
                        .distinct()
                        .map(level -> key + ": " + level)
                        .toList();
            case "mariadb privileges" ->
                Stream.of(words.get(2).split(",", -1))
                        .map(privilege -> key + ": " + privilege.strip().toUpperCase(Locale.ROOT))
                        .toList();
            default -> List.of(key);
        };
    }

    /** The pieces that only a declaration shows: the options of a key, and the names in a list of sshd or sudo. */
    static List<String> details(Claims.Tracked claim) {
        Resource resource = claim.item().declared().resource();
        if (resource instanceof AuthorizedKeyResource keys) {
            return keys.optionsOf(claim.removal()).stream()
                    .map(options -> claim.key() + ": " + AccessFiles.mark(options))
                    .toList();
        } else if (resource instanceof FileResource file) {
            return AccessLists.entries(file.path(), file.content(), true);
        }
        return resource instanceof EditResource edit
                ? AccessLists.entries(edit.file().path(), edit.text(), false)
                : List.of();
    }

    /** A sudo rule is the same in each of sudo's files. */
    private static List<String> lines(String path, List<String> marks) {
        String place = path.startsWith("/etc/sudoers") ? "/etc/sudoers" : path;
        return marks.stream().map(mark -> "line " + mark + " " + place).toList();
    }
}
