package dev.suil.ssh.internal.report.text;

import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.resolve.provenance.Contribution;
import dev.suil.internal.resolve.provenance.Contribution.Effect;
import dev.suil.internal.resolve.provenance.Part;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlScalars;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats an explained value as YAML, with comments that show where each part comes from. Secrets are shown as digests.
 */
final class AnnotatedYaml {

    /** Comments are aligned after lines up to this length. In longer lines, the comment directly follows the text. */
    private static final int WIDEST = 48;

    private final Colours colours;
    private final boolean originsAlone;
    private final List<Line> lines = new ArrayList<>();

    /** Whether the value that is being added comes from a reference. */
    private boolean referred;

    private record Line(String text, String comment) {}

    AnnotatedYaml(Colours colours) {
        this(colours, false);
    }

    private AnnotatedYaml(Colours colours, boolean originsAlone) {
        this.colours = colours;
        this.originsAlone = originsAlone;
    }

    /** Formats a value without an explanation. The comments show the file and line of scalars and empty values. */
    static String withOrigins(Value value, int indent, Colours colours) {
        return new AnnotatedYaml(colours, true).of(null, value, indent);
    }

    /**
     * Formats a value as the text after {@code key:}, which is the rest of that line and the indented lines below it.
     */
    String of(@Nullable Part part, Value value, int indent) {
        writeAfter("", part, value, indent, "");
        int width = lines.stream()
                .filter(line -> !line.comment().isEmpty())
                .mapToInt(line -> line.text().length())
                .filter(length -> length <= WIDEST)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (Line line : lines) {
            text.append(line.text());
            if (!line.comment().isEmpty()) {
                int gap = Math.max(0, width - line.text().length()) + 2;
                text.append(" ".repeat(gap)).append(colours.faint("# " + line.comment()));
            }
            text.append('\n');
        }
        return text.toString();
    }

    /** Adds a value after {@code before}, which is a key with its colon, or the dash of an item. */
    private void writeAfter(String before, @Nullable Part part, Value value, int indent, String comment) {
        referred = part == null ? referred : isReference(part);
        if (value instanceof Mapping mapping && !mapping.entries().isEmpty()) {
            lines.add(new Line(before, comment));
            entries(part, mapping, indent, "");
        } else if (value instanceof Sequence sequence && !sequence.items().isEmpty()) {
            lines.add(new Line(before, comment));
            items(part, sequence, indent);
        } else {
            String[] rows = scalar(value, indent).split("\n", -1);
            lines.add(new Line(before + " " + rows[0], comment));
            for (int i = 1; i < rows.length; i++) {
                lines.add(new Line(rows[i], ""));
            }
        }
    }

    private static String scalar(Value value, int indent) {
        if (value instanceof Scalar scalar) {
            return switch (scalar.type()) {
                case NULL -> "null";
                case TEXT -> YamlScalars.of(scalar.text(), indent);
                default -> scalar.text();
            };
        } else if (value instanceof Secret secret) {
            return secret.publicForm();
        }
        return value instanceof Mapping ? "{}" : "[]";
    }

    /** Adds the entries of a mapping. If {@code dash} is not empty, the first entry follows it on the same line. */
    private void entries(@Nullable Part part, Mapping mapping, int indent, String dash) {
        String lead = dash.isEmpty() ? " ".repeat(indent) : dash;
        for (int i = 0; i < mapping.entries().size(); i++) {
            String key = mapping.entries().key(i);
            Value value = mapping.entries().value(i);
            Part entry = part(part, key);
            writeAfter(lead + YamlScalars.text(key) + ":", entry, value, indent + 2, comment(entry, value));
            lead = " ".repeat(indent);
        }
        for (Part gone : part == null ? List.<Part>of() : part.parts()) {
            List<Contribution> contributions = gone.contributions();
            if (gone.value() == null && !contributions.isEmpty()) {
                Contribution last = contributions.get(contributions.size() - 1);
                lines.add(new Line(
                        Messages.text("AnnotatedYaml.deleted", " ".repeat(indent), YamlScalars.text(last(gone))),
                        place(last)));
            }
        }
    }

    private static boolean isReference(Part part) {
        List<Contribution> all = part.contributions();
        return !all.isEmpty() && all.get(all.size() - 1).written() instanceof Reference;
    }

    private static String last(Part part) {
        return part.path().segments().get(part.path().segments().size() - 1);
    }

    private static @Nullable Part part(@Nullable Part whole, String key) {
        for (Part part : whole == null ? List.<Part>of() : whole.parts()) {
            if (last(part).equals(key)) {
                return part;
            }
        }
        return null;
    }

    private void items(@Nullable Part part, Sequence sequence, int indent) {
        String dash = " ".repeat(indent) + "-";
        List<Part> parts = part == null ? List.of() : part.parts();
        for (int i = 0; i < sequence.items().size(); i++) {
            Value value = sequence.items().get(i);
            Part item = i < parts.size() ? parts.get(i) : null;
            if (value instanceof Mapping mapping && !mapping.entries().isEmpty()) {
                referred = item == null ? referred : isReference(item);
                entries(item, mapping, indent + 2, dash + " ");
            } else {
                writeAfter(dash, item, value, indent + 2, comment(item, value));
            }
        }
    }

    /**
     * The comment with the origin of {@code value}. If the value has parts, only contributions with a tag are shown.
     */
    private String comment(@Nullable Part part, Value value) {
        if (originsAlone || (part == null && referred)) {
            boolean holds = value instanceof Mapping mapping
                            && !mapping.entries().isEmpty()
                    || value instanceof Sequence sequence && !sequence.items().isEmpty();
            return holds ? "" : TerminalSanitizer.inLine(value.origin().toString());
        }
        if (part == null) {
            return TerminalSanitizer.inLine(
                    Messages.text("AnnotatedYaml.lookedUp", value.origin())); // the whole list comes from one lookup
        }
        List<Contribution> parts = part.contributions().stream()
                .filter(one -> one.effect() != Effect.NOTHING)
                .toList();
        if (parts.isEmpty()) {
            return "";
        } else if (!part.parts().isEmpty() || part.lookups().size() > 0 && value instanceof Sequence) {
            return String.join(
                    ", ",
                    parts.stream()
                            .filter(one -> one.tag() != null)
                            .map(AnnotatedYaml::place)
                            .toList());
        } else if (!part.lookups().isEmpty()) {
            return TerminalSanitizer.inLine(Messages.text("AnnotatedYaml.lookedUp", value.origin()));
        }
        int last = parts.size() - 1;
        String place = place(parts.get(last));
        return switch (last) {
            case 0 -> place;
            case 1 -> Messages.text("AnnotatedYaml.overrides", place, place(parts.get(0)));
            default -> Messages.text("AnnotatedYaml.overridesSeveral", place, place(parts.get(last - 1)), last - 1);
        };
    }

    private static String place(Contribution part) {
        String reference = part.written() instanceof Reference ? " !REF" : "";
        return TerminalSanitizer.inLine(part.place() + (part.tag() == null ? "" : " " + part.tag()) + reference);
    }
}
