package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.edit.IniSection.SectionBody;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Confines the edit of a line to a section, and adds a missing section at the end of the file.
 *
 * @param dropsHeader true to remove the header too if the section is then empty
 */
public record SectionEdit(IniSection section, OneLineEdit line, boolean dropsHeader) implements DeclaredEdit {

    public SectionEdit {
        dropsHeader &= line.removes();
        String text = line.text();
        if (text != null
                && IniSection.IS_HEADER.or(IniSection.HAS_TEXT.negate()).test(TextLines.bytesOf(text))) {
            throw new BadResource(Messages.text("SectionEdit.invalidText"));
        }
    }

    /** The edit without its section, if it has one. */
    static FileEdit inner(FileEdit edit) {
        return edit instanceof SectionEdit confined ? confined.line : edit;
    }

    @Override
    public TextLines apply(TextLines old) {
        List<SectionBody> bodies = section.bodies(old);
        if (bodies.isEmpty()) {
            String header = TextLines.bytesOf(section.header());
            return adds()
                    ? apply(old.replace(
                            old.size(), old.size(), old.size() == 0 ? List.of(header) : List.of("", header)))
                    : old;
        }
        List<SectionBody> found = bodies.stream()
                .filter(body -> body.of(old).last(line.finding()) >= 0)
                .toList();
        if (!removes()) {
            found = List.of(
                    found.isEmpty() ? bodies.get(0) : found.get(line.search().first() ? found.size() - 1 : 0));
        }
        TextLines file = old;
        for (SectionBody body : found) {
            int others = file.size() - (body.to() - body.from());
            file = file.editPart(body.from(), body.to(), line::apply);
            if (dropsHeader && file.size() == others) {
                int header = body.from() - 1;
                boolean gap = header > 0 && file.lines().get(header - 1).isEmpty();
                file = file.replace(gap ? header - 1 : header, body.from(), List.of());
            }
        }
        return file;
    }

    private boolean adds() {
        return line instanceof LineEdit && !removes();
    }

    @Override
    public TextFile seen(TextFile file) {
        return line.seen(file);
    }

    @Override
    public boolean removes() {
        return line.removes();
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return line.unreadableFields();
    }

    @Override
    public String type() {
        return line.type();
    }

    @Override
    public String name() {
        return section.header() + " " + line.name();
    }

    @Override
    public Set<Object> decisions() {
        return line.decisions().stream()
                .map(one -> List.of(section.header(), one))
                .collect(Collectors.toSet());
    }
}
