package dev.suil.cli.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of a text report for one node, as a reader finds them. */
public record PrintedRows(List<Row> steps, List<String> access, List<String> risks, String text) {

    private static final Pattern ROW = Pattern.compile("( {2}| {4})([-+~>?]) (\\S.*?)(?: {2}(.*))?");

    /** @param rest what follows its subject, with the lines below it */
    public record Row(char mark, String subject, String rest) {

        public String type() {
            return subject.split(" ", 2)[0];
        }

        /** Without its title. */
        public String name() {
            return subject.substring(type().length())
                    .replaceFirst(" \".*\"$", "")
                    .strip();
        }

        /** Whether the default output only counts it, because its item is right. */
        public boolean isRecheck() {
            return rest.contains("not needed");
        }

        @Override
        public String toString() {
            return mark + " " + subject;
        }
    }

    public static PrintedRows of(String text) {
        List<Row> steps = new ArrayList<>();
        List<String> access = new ArrayList<>();
        List<String> risks = new ArrayList<>();
        String heading = "";
        int depth = 2;
        for (String line : text.lines().toList()) {
            Matcher row = ROW.matcher(line);
            if (!line.startsWith(" ")) {
                heading = line;
                depth = 2;
            } else if (heading.startsWith("Access")) {
                access.add(line.strip());
            } else if (heading.startsWith("Risks")) {
                risks.add(line.strip());
            } else if (heading.matches("(No longer|Warnings|Error|.* failed:).*")) {
                depth = 0;
            } else if (row.matches() && row.group(1).length() <= depth) {
                depth = row.group(1).length();
                steps.add(new Row(row.group(2).charAt(0), row.group(3), Objects.toString(row.group(4), "")));
            } else if (line.matches(" {2}\\S.*")) {
                depth = 4;
            } else if (!steps.isEmpty() && line.matches(" {6,}[a-z].*")) {
                Row last = steps.remove(steps.size() - 1);
                steps.add(new Row(last.mark(), last.subject(), last.rest() + "\n" + line));
            }
        }
        return new PrintedRows(steps, access, risks, text);
    }
}
