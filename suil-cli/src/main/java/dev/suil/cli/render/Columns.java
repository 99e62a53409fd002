package dev.suil.cli.render;

import dev.suil.ssh.internal.report.text.Table;
import java.util.List;

/** Formats rows of text in columns. */
public final class Columns {

    private Columns() {}

    /** Returns a line for each row. Each column is as wide as its longest cell. */
    public static String of(List<List<String>> rows) {
        return of(rows, Integer.MAX_VALUE);
    }

    /** Wraps the cells, so that the rows fit {@code width}. */
    public static String of(List<List<String>> rows, int width) {
        return Table.columns(rows, width);
    }
}
