package dev.suil.internal.state.ledger;

import dev.suil.internal.types.file.FileRemoval.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The paths in a {@link Ledger} as plain text, for {@code suil_wrote} and {@code restic-restore}. Each line has five
 * columns with tabs between them, and octal escapes for backslashes, line breaks and tabs:
 *
 * <ol>
 *   <li>{@code file}, {@code link}, {@code folder}, {@code tree} or {@code edit}; {@code data} if suil does not manage the
 *       content, as of a file that it only creates
 *   <li>the path
 *   <li>for a file, its {@link Part}; for an edit, what tells it from the other edits of the file
 *   <li>the digests of the contents that suil gave the file, with spaces between them
 *   <li>the module that decides the whole file; empty if there is none
 * </ol>
 *
 * <p>Snapshots keep these lines, so a later {@code restic-restore} must still understand them.
 */
public final class LedgerLines {

    private static final Set<String> DATA = Set.of("", Part.ATTRIBUTES.name(), Part.SEED.name());
    private static final Set<String> NOT_WHOLE =
            Set.of(Part.ATTRIBUTES.name(), Part.SEED.name(), Part.DOWNLOAD.name(), Part.KEY.name());

    /** A module's name is that of a folder. The state has it once, so a longer one in each line could exhaust the heap. */
    private static final int LONGEST_MODULE = 255;

    private LedgerLines() {}

    public static Stream<String> of(Ledger ledger) {
        return ledger.entries().stream().flatMap(LedgerLines::of);
    }

    private static Stream<String> of(LedgerEntry entry) {
        String path = argument(entry, 0);
        String part = argument(entry, 1);
        return switch (entry.removal().kind()) {
            case "file" ->
                entry.key().equals("file " + path) && !NOT_WHOLE.contains(part)
                        ? whole(entry, DATA.contains(part) ? "data" : "file", path, part, argument(entry, 2))
                        : line(DATA.contains(part) ? "data" : "file", path, part, "", "");
            case "link" -> line("link", path, "", "", "");
            case "directory" -> line("folder", path, "", "", "");
            case "tree" -> part.isEmpty() ? Stream.of() : line("tree", path + "/" + part.split("/", 2)[0], "", "", "");
            case "line", "section line" -> line("edit", path, part, "", "");
            case "block" -> line("edit", path, part + entry.left(), "", "");
            default ->
                entry.key().startsWith("file ")
                        ? whole(entry, "data", entry.key().substring("file ".length()), "", "")
                        : Stream.of();
        };
    }

    private static Stream<String> whole(LedgerEntry entry, String kind, String path, String part, String declared) {
        List<String> digests = new ArrayList<>(List.of(declared, entry.left()));
        entry.resolved().earlier().forEach(file -> digests.add(file.left()));
        digests.removeIf(String::isEmpty);
        String module = entry.applied().module();
        return line(kind, path, part, String.join(" ", digests), module.length() > LONGEST_MODULE ? "-" : module);
    }

    private static String argument(LedgerEntry entry, int index) {
        List<String> arguments = entry.removal().arguments();
        return index < arguments.size() ? arguments.get(index) : "";
    }

    private static Stream<String> line(String... columns) {
        return Stream.of(Stream.of(columns)
                .map(column -> column.replace("\\", "\\134")
                        .replace("\n", "\\012")
                        .replace("\t", "\\011")
                        .replace("\0", "\\000"))
                .collect(Collectors.joining("\t")));
    }
}
