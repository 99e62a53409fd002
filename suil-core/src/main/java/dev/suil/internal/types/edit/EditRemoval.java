package dev.suil.internal.types.edit;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Takes back one edit of a text file. */
public interface EditRemoval extends Removable {

    String path();

    static Removal stated(String path, FileEdit edit) {
        if (edit instanceof SectionEdit confined && confined.line() instanceof LineEdit line) {
            // The ledger stores this kind, which has the section among its arguments.
            List<String> arguments = new ArrayList<>(stated(path, line).arguments());
            arguments.add(confined.section().name());
            return new Removal("section line", arguments, false, false);
        } else if (edit instanceof LineEdit line) {
            String how = line.match() == null ? "none" : line.search().plain() ? "plain" : "expression";
            return Removal.of(
                    "line",
                    path,
                    AccessFiles.mark(TextLines.bytesOf(Objects.requireNonNull(line.text()))),
                    how,
                    Objects.requireNonNullElse(line.match(), ""),
                    LineRemoval.choice(line));
        }
        return edit instanceof BlockEdit block ? ofBlock(path, block) : Removal.of("replace", path);
    }

    /** In a file of keys or sudo rules, the marks of the lines follow the marker. */
    private static Removal ofBlock(String path, BlockEdit block) {
        List<String> arguments = new ArrayList<>(List.of(path, block.marker()));
        Bytes content = block.content();
        if (content != null && AccessFiles.grants(path)) {
            arguments.addAll(AccessFiles.marks(path, content));
        }
        return new Removal("block", arguments, false, false);
    }

    /** Reads the kind and the arguments of {@link #stated}. */
    static Removable of(String kind, List<String> arguments) {
        String path = Check.pathBelowRoot(arguments.get(0));
        return switch (kind) {
            case "line", "section line" ->
                new LineRemoval(
                        path,
                        arguments.get(1),
                        arguments.get(2),
                        arguments.get(3),
                        arguments.get(4),
                        kind.equals("line") ? null : new IniSection(arguments.get(5)),
                        false);
            case "block" -> new BlockRemoval(path, new BlockEdit(arguments.get(1), null, Anchor.END, false, false));
            default -> new ReplaceRemoval(path);
        };
    }

    default Fact<FileKey, FileState> fact() {
        return FilesSource.content(path(), null);
    }

    /** The content of the file; empty if there is none. */
    default TextFile content(Facts facts) {
        FileState is = facts.get(fact());
        if (is.exists() && is.content() == null) {
            throw new PlanException(Messages.text("Leftovers.unreadable"));
        }
        return Objects.requireNonNullElseGet(is.text(), () -> new TextFile(Bytes.of("")));
    }

    /** The identity of the line with this mark. */
    default String line(String mark) {
        return "line " + mark + " " + path();
    }

    default EditedFile file() {
        return new EditedFile(path(), false, null, false);
    }

    @Override
    default Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    default Footprint footprint() {
        return Footprint.of(Claim.partOf(path()));
    }

    @Override
    default boolean givesAccess() {
        return AccessFiles.grants(path()) || path().endsWith("/pg_hba.conf");
    }

    @Override
    default List<Claim> inside() {
        return List.of(Claim.path(path()));
    }
}
