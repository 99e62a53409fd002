package dev.suil.ssh.internal.report.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Formats rows of text in columns that fit a width. If the text is too wide, columns that can wrap break it into
 * several lines. If even their words do not fit side by side, the cells are stacked vertically. Nothing is cut off.
 */
public final class Table {

    private static final String GAP = "  ";
    private static final int NARROWEST = 12;

    private final int width;
    private final int indent;
    private final List<Column> columns = new ArrayList<>();
    private final List<Object> rows = new ArrayList<>();

    private record Column(boolean wraps, UnaryOperator<String> style) {}

    /**
     * @param width the terminal width; {@code Integer.MAX_VALUE} for no limit
     * @param indent the number of spaces at the start of each line
     */
    public Table(int width, int indent) {
        this.width = width;
        this.indent = indent;
    }

    /** Returns a line for each row. Wraps the cells, so that the rows fit {@code width}. */
    public static String columns(List<List<String>> rows, int width) {
        Table table = new Table(width, 0);
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < columns; i++) {
            table.wrapping(text -> text);
        }
        rows.forEach(row -> table.row(row.toArray(String[]::new)));
        return table.toString();
    }

    /** Adds a column that never wraps. */
    public Table column(UnaryOperator<String> style) {
        columns.add(new Column(false, style));
        return this;
    }

    /** Adds a column that can wrap. */
    public Table wrapping(UnaryOperator<String> style) {
        columns.add(new Column(true, style));
        return this;
    }

    /** Adds a row. A cell can have several lines. */
    public void row(String... cells) {
        rows.add(List.of(cells));
    }

    /** Adds lines verbatim below the last row. */
    public void below(String lines) {
        rows.add(lines);
    }

    @Override
    public String toString() {
        int[] widths = widths();
        StringBuilder text = new StringBuilder();
        for (Object row : rows) {
            if (row instanceof List<?> cells) {
                if (total(widths) <= width) {
                    add(text, cells, widths);
                } else {
                    stack(text, cells, widths[0]);
                }
            } else {
                text.append(row);
            }
        }
        return text.toString();
    }

    private void add(StringBuilder text, List<?> cells, int[] widths) {
        List<List<String>> wrapped = new ArrayList<>();
        int height = 1;
        for (int i = 0; i < cells.size(); i++) {
            List<String> lines = Wrapping.wrap((String) cells.get(i), widths[i]);
            height = Math.max(height, lines.size());
            wrapped.add(lines);
        }
        for (int y = 0; y < height; y++) {
            StringBuilder line = new StringBuilder(" ".repeat(indent));
            int empty = 0; // padding before the next cell; deferred to avoid trailing spaces
            for (int i = 0; i < wrapped.size(); i++) {
                String cell = y < wrapped.get(i).size() ? wrapped.get(i).get(y) : "";
                if (!cell.isEmpty()) {
                    line.append(" ".repeat(empty)).append(columns.get(i).style().apply(cell));
                    empty = 0;
                }
                empty += widths[i] - DisplayWidth.of(cell) + GAP.length();
            }
            text.append(line.toString().isBlank() ? "" : line).append('\n');
        }
    }

    /** Adds a row without columns: cells follow each other while they fit, and then start an indented line. */
    private void stack(StringBuilder text, List<?> cells, int firstWidth) {
        String margin = " ".repeat(indent + 2 * GAP.length());
        String first = (String) cells.get(0);
        String line = " ".repeat(indent)
                + columns.get(0).style().apply(first)
                + " ".repeat(Math.max(0, firstWidth - DisplayWidth.of(first)));
        List<String> lines = new ArrayList<>();
        for (int i = 1; i < cells.size(); i++) {
            List<String> parts = ((String) cells.get(i)).lines().toList();
            for (String part : parts) {
                String styled = columns.get(i).style().apply(part);
                if (parts.size() == 1 && DisplayWidth.of(line + GAP + part) <= width) {
                    line += GAP + styled;
                } else {
                    lines.add(line);
                    line = margin + styled;
                }
            }
        }
        lines.add(line);
        lines.stream()
                .filter(each -> !DisplayWidth.withoutColours(each).isBlank())
                .forEach(each -> text.append(Wrapping.indented(each.stripTrailing() + "\n", width)));
    }

    private int[] widths() {
        int[] widths = natural();
        int[] words = total(widths) > width ? longest("[ \n]") : widths;
        while (total(widths) > width) {
            int widest = -1;
            for (int i = 0; i < widths.length; i++) {
                boolean shrinks = columns.get(i).wraps() && widths[i] > Math.max(NARROWEST, words[i]);
                if (shrinks && (widest < 0 || widths[i] > widths[widest])) {
                    widest = i;
                }
            }
            if (widest < 0) {
                return widths;
            }
            widths[widest]--;
        }
        return widths;
    }

    private int total(int[] widths) {
        return indent + Arrays.stream(widths).sum() + GAP.length() * Math.max(0, widths.length - 1);
    }

    private int[] natural() {
        return longest("\n");
    }

    /** For each column, the width of the longest text between two separators. */
    private int[] longest(String separator) {
        int[] widths = new int[columns.size()];
        for (Object row : rows) {
            if (row instanceof List<?> cells) {
                for (int i = 0; i < cells.size(); i++) {
                    for (String line : ((String) cells.get(i)).split(separator, -1)) {
                        widths[i] = Math.max(widths[i], DisplayWidth.of(line));
                    }
                }
            }
        }
        return widths;
    }
}
