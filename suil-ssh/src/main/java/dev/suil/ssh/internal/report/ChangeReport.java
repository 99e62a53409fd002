package dev.suil.ssh.internal.report;

import dev.suil.internal.support.problem.TerminalSanitizer;
import java.util.List;

/**
 * A diff, a plan or a run, ready to be shown in any format.
 *
 * @param facts sentences that go with the title
 */
public record ChangeReport(String title, List<String> facts, List<Block> blocks) {

    /** The kinds of blocks, in the order in which they are shown. */
    public enum Kind {
        RISKS,
        ACCESS,
        REMOVALS,
        WARNINGS,
        CHANGES,
        LEFTOVERS,
        FAILURE;

        /** Whether no reader may miss it. */
        public boolean isDanger() {
            return compareTo(WARNINGS) < 0 || this == FAILURE;
        }
    }

    /**
     * @param heading suil's words and the names of nodes; can be empty
     * @param text what follows the heading, and can come from a host
     * @param nodes all nodes that it is about
     * @param aside less important text beside the heading
     */
    public record Block(Kind kind, String heading, String text, List<String> nodes, String aside, List<Group> groups) {

        public Block {
            heading = TerminalSanitizer.inLine(heading);
            text = TerminalSanitizer.inLine(text);
        }

        static Block of(Kind kind, String heading, List<String> nodes, List<Row> rows) {
            return new Block(kind, heading, "", nodes, "", List.of(new Group("", "", rows)));
        }
    }

    /** @param module the heading of the rows; empty for none */
    record Group(String module, String aside, List<Row> rows) {

        Group {
            module = TerminalSanitizer.inLine(module);
            aside = TerminalSanitizer.inLine(aside);
        }
    }
}
