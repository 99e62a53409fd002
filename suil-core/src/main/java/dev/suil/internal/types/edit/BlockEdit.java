package dev.suil.internal.types.edit;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sets the lines between two marker lines.
 *
 * @param marker both marker lines; {@code {mark}} becomes {@code BEGIN} in one and {@code END} in the other
 * @param content the lines between the markers; null to remove them and their markers
 * @param anchor the position of a new block
 * @param emptyBefore true to add an empty line before the block, unless there is one or it is at the top
 * @param emptyAfter true to add an empty line after the block, unless there is one or it is at the end
 */
public record BlockEdit(String marker, @Nullable Bytes content, Anchor anchor, boolean emptyBefore, boolean emptyAfter)
        implements DeclaredEdit {

    private static final String MARK = "{mark}";

    public BlockEdit {
        if (!marker.contains(MARK) || marker.chars().anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
            throw new BadResource(Messages.text("BlockEdit.invalidMarker"));
        }
        if (content != null) {
            TextLines lines = TextLines.of(content);
            if (lines.count(line(marker, "BEGIN")::equals) > 0 || lines.count(line(marker, "END")::equals) > 0) {
                throw new BadResource(Messages.text("BlockEdit.markerInContent"));
            }
        }
    }

    private static String line(String marker, String mark) {
        return TextLines.bytesOf(marker.replace(MARK, mark));
    }

    @Override
    public TextLines apply(TextLines old) {
        LineSearch begin = LineSearch.equalTo(line(marker, "BEGIN"));
        LineSearch end = LineSearch.equalTo(line(marker, "END"));
        int from = old.last(begin);
        int to = old.last(end);
        if (old.count(begin) > 1 || old.count(end) > 1 || from < 0 != to < 0 || to < from) {
            throw new PlanException(Messages.text(
                    "BlockEdit.misplacedMarkers", marker.replace(MARK, "BEGIN"), marker.replace(MARK, "END")));
        }
        if (content == null) {
            return from < 0 ? old : old.replace(from, to + 1, List.of());
        }
        int position = from < 0 ? anchor.position(old, false) : from;
        int rest = from < 0 ? position : to + 1;
        List<String> put = new ArrayList<>(block(content));
        if (emptyBefore && position > 0 && !old.lines().get(position - 1).isEmpty()) {
            put.add(0, "");
        }
        if (emptyAfter && rest < old.size() && !old.lines().get(rest).isEmpty()) {
            put.add("");
        }
        return old.replace(position, rest, put);
    }

    /** The lines of the block, including its markers. They use the file's line endings, not the content's. */
    private List<String> block(Bytes content) {
        List<String> block = new ArrayList<>(TextLines.of(content).lines());
        block.add(0, line(marker, "BEGIN"));
        block.add(line(marker, "END"));
        return block;
    }

    @Override
    public TextFile seen(TextFile file) {
        return anchor.seen(file);
    }

    @Override
    public boolean removes() {
        return content == null;
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(anchor.unreadableFields()
                .enforcing("prepend_newline", emptyBefore)
                .enforcing("append_newline", emptyAfter));
    }

    @Override
    public String type() {
        return "block";
    }

    @Override
    public String name() {
        return marker;
    }

    @Override
    public Set<Object> decisions() {
        return Set.copyOf(List.of(marker, emptyBefore ? "empty before" : marker, emptyAfter ? "empty after" : marker));
    }
}
