package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A section of an INI file. A file can have it several times. */
public record IniSection(String name) {
    private static final String START = "^(\uFEFF)?[[:space:]]*";
    private static final String END = "[[:space:]]*(([#;]|//).*)?$";

    /** An {@link Ere} for the header of any section. */
    public static final String ANY = START + "[[]+[^]]+[]]+" + END;

    static final Predicate<String> IS_HEADER = new LineSearch("[", Ere.finding("section", ANY));
    static final Predicate<String> HAS_TEXT = Ere.finding("section", "[^[:space:]]");

    /** The lines after a header, without the blank ones at the end. It excludes the line at {@code to}. */
    record SectionBody(int from, int to) {
        TextLines of(TextLines file) {
            return file.part(from, to);
        }
    }

    public IniSection {
        if (name.isEmpty()
                || !name.equals(name.strip())
                || name.chars().anyMatch(c -> c == '[' || c == ']' || c < ' ')) {
            throw new BadResource(Messages.text("IniSection.invalid"));
        }
    }

    public String header() {
        return "[" + name + "]";
    }

    /** An {@link Ere} for its header. */
    public String pattern() {
        return START + "[[][[:space:]]*" + name.replaceAll("[\\\\.*+?(){|^$]", "\\\\$0") + "[[:space:]]*[]]" + END;
    }

    /** Its bodies, the last one first. */
    List<SectionBody> bodies(TextLines file) {
        Predicate<String> own = Ere.finding("section", pattern());
        List<SectionBody> bodies = new ArrayList<>();
        for (int at = file.first(0, own); at >= 0; at = file.first(at + 1, own)) {
            int from = at + 1;
            int next = file.first(from, IS_HEADER);
            TextLines all = new SectionBody(from, next < 0 ? file.size() : next).of(file);
            bodies.add(0, new SectionBody(from, from + all.last(HAS_TEXT) + 1));
        }
        return bodies;
    }

    /** The lines of all its bodies. */
    TextLines lines(TextLines file) {
        List<SectionBody> bodies = bodies(file);
        if (bodies.size() == 1) {
            return bodies.get(0).of(file);
        }
        List<String> lines = new ArrayList<>();
        bodies.forEach(body -> lines.addAll(0, body.of(file).lines()));
        return new TextLines(lines, file.end());
    }
}
