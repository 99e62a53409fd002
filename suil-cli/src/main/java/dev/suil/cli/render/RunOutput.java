package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.PlanStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Writes the text of a run, with empty lines between its blocks. It holds back what a later event can shorten. */
final class RunOutput {

    /** What is held back is written after so many seconds. */
    private static final int PATIENCE = 5;

    private final ProgressText.Target out;
    private final ProgressText.Target err;
    private final CiSections sections;
    private final Function<List<String>, String> names;

    /** The nodes that have the plan of an earlier one, by that node. */
    private final Map<String, List<String>> same = new LinkedHashMap<>();

    /** A line for each failure, in case the run goes on. */
    private final List<String> failures = new ArrayList<>();

    /** The heading of the phase, until something in it is written. */
    private String phase = "";

    private String openPhase = "";

    /** The nodes of the last block. */
    private List<String> above = List.of();

    private boolean written;
    private int waited;
    private int silence;

    RunOutput(
            ProgressText.Target out,
            ProgressText.Target err,
            CiSections sections,
            Function<List<String>, String> names) {
        this.out = out;
        this.err = err;
        this.sections = sections;
        this.names = names;
    }

    /** The seconds since the last text. */
    int silence() {
        return silence;
    }

    void tick() {
        silence++;
        if ((!same.isEmpty() || !failures.isEmpty()) && ++waited >= PATIENCE) {
            flush();
        }
    }

    /** @param heading empty if the phase has ended */
    void phase(String heading) {
        if (!same.isEmpty()) {
            flush();
        }
        print(out, sections.endPhase(openPhase));
        openPhase = "";
        phase = heading;
    }

    void same(String node, String earlier) {
        same.computeIfAbsent(earlier, any -> new ArrayList<>()).add(node);
    }

    void failed(String line) {
        failures.add(line);
    }

    void dropFailures() {
        failures.clear();
    }

    void block(PlanStream.Part part) {
        boolean changes = part.kind() == PlanStream.Kind.CHANGES;
        paragraph(out, changes ? sections.around(part.heading(), part.text()) : part.text());
        above = changes ? part.nodes() : List.of();
    }

    /** A paragraph on standard error. */
    void remark(String text) {
        paragraph(err, text);
    }

    void result(String text) {
        paragraph(out, text);
    }

    /** A line about a node. Below the node's block, it needs no name unless other nodes run too. */
    void progress(String node, String text, boolean alone) {
        flush();
        line(alone && above.equals(List.of(node)) ? "  " + text : node + ": " + text);
    }

    void line(String text) {
        flush();
        print(err, text + "\n");
    }

    private void paragraph(ProgressText.Target target, String text) {
        flush();
        print(target, written ? "\n" + text : text);
        written = true;
        above = List.of();
    }

    private void flush() {
        waited = 0;
        if (!phase.isEmpty()) {
            print(
                    out,
                    (written ? "\n" : "") + sections.startPhase(phase)
                            + out.colours().heading(phase) + "\n");
            openPhase = phase;
            phase = "";
            written = false;
        }
        failures.forEach(line -> print(err, err.colours().failed(line) + "\n"));
        written |= !failures.isEmpty();
        failures.clear();
        same.forEach((earlier, nodes) -> {
            String heading = out.colours().heading(names.apply(nodes));
            print(out, (written ? "\n" : "") + Messages.text("RunOutput.same", heading, earlier) + "\n");
            above = nodes;
            written = true;
        });
        same.clear();
    }

    private void print(ProgressText.Target target, String text) {
        silence = text.isEmpty() ? silence : 0;
        target.stream().print(text);
        target.stream().flush();
    }
}
