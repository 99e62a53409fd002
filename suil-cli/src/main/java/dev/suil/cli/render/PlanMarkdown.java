package dev.suil.cli.render;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.SavedPlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats a plan as Markdown, for a merge request. Nodes with the same changes share a table. Long diffs are collapsed.
 * A plan that is too long loses diffs first, then its end, and says so below its heading.
 */
public final class PlanMarkdown {

    /** Diffs with more lines than this are collapsed. */
    private static final int OPEN_LINES = 12;

    /** GitHub drops a job summary above 1 MiB. The rest of that size is for the note on what is left out. */
    private static final int MAX_BYTES = 1_000_000;

    /** The most nodes that this note names. */
    private static final int NAMED = 20;

    private final Diffs diffs;
    private final StringBuilder text = new StringBuilder();

    /** Where in {@link #text} the part about each node ends. */
    private final Map<String, Integer> ends = new LinkedHashMap<>();

    private long bytesForDiffs;
    private int diffsLeftOut;

    private PlanMarkdown(Diffs diffs, long bytesForDiffs) {
        this.diffs = diffs;
        this.bytesForDiffs = bytesForDiffs;
    }

    /** @param diffs {@link Diffs#NONE} omits the diffs */
    public static String of(SavedPlan plan, Diffs diffs) {
        PlanMarkdown whole = of(plan, diffs, Long.MAX_VALUE);
        if (bytes(whole.text) <= MAX_BYTES) {
            return whole.text.toString();
        }
        int free = MAX_BYTES - bytes(of(plan, diffs, 0).text);
        if (free >= 0) {
            PlanMarkdown some = of(plan, diffs, free);
            return some.noted(Messages.text("PlanMarkdown.diffsLeftOut", RunText.count(some.diffsLeftOut, "diff")));
        }
        return of(plan, Diffs.NONE, 0).cut();
    }

    private static PlanMarkdown of(SavedPlan plan, Diffs diffs, long bytesForDiffs) {
        PlanMarkdown markdown = new PlanMarkdown(diffs, bytesForDiffs);
        markdown.add(plan);
        return markdown;
    }

    /** Returns the whole lines that fit. Without diffs, no line opens something that a later line must close. */
    private String cut() {
        byte[] all = text.toString().getBytes(StandardCharsets.UTF_8);
        int end = new String(all, 0, Math.min(all.length, MAX_BYTES), StandardCharsets.UTF_8).lastIndexOf('\n') + 1;
        int lines = (int) text.substring(end).lines().count();
        text.setLength(end);
        List<String> missing = ends.keySet().stream()
                .filter(node -> ends.getOrDefault(node, 0) > end)
                .toList();
        String note = lines == 0
                ? Messages.text("PlanMarkdown.diffsLeftOut", Messages.text("PlanMarkdown.allDiffs"))
                : Messages.text("PlanMarkdown.cut", RunText.count(lines, "line"));
        if (!missing.isEmpty()) {
            String names = String.join(", ", missing.subList(0, Math.min(NAMED, missing.size())))
                    + (missing.size() > NAMED ? ", ..." : "");
            note += "\n\n" + Messages.text("PlanMarkdown.cutNodes", RunText.count(missing.size(), "node"), names);
        }
        return noted(note);
    }

    /** Returns the text with {@code note} below the heading. */
    private String noted(String note) {
        return text.insert(text.indexOf("\n") + 1, "\n" + note + "\n").toString();
    }

    private static int bytes(CharSequence markdown) {
        return markdown.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    private void add(SavedPlan plan) {
        List<PlannedNode> failed =
                plan.nodes().stream().filter(node -> node.message() != null).toList();
        Map<Object, List<PlannedNode>> changed = new LinkedHashMap<>();
        List<PlannedNode> unchanged = new ArrayList<>();
        for (PlannedNode node : plan.nodes()) {
            if (node.message() == null
                    && node.isEmpty()
                    && node.leftovers().stream().noneMatch(PlannedLeftover::waits)) {
                unchanged.add(node);
            } else if (!node.isEmpty()) {
                changed.computeIfAbsent(List.of(node.resources(), node.handlers()), key -> new ArrayList<>())
                        .add(node);
            }
        }
        long changes = plan.nodes().stream()
                .filter(node -> node.message() == null && !node.isEmpty())
                .count();
        text.append(Messages.text("PlanMarkdown.heading", RunText.run(plan.selected())))
                .append(": ");
        List<String> totals = new ArrayList<>();
        if (changes > 0) {
            totals.add(Messages.text("PlanMarkdown.changes", RunText.count((int) changes, "node")));
        }
        if (!failed.isEmpty()) {
            totals.add(Messages.text("PlanMarkdown.failed", failed.size()));
        }
        long waiting = plan.nodes().stream()
                .flatMap(node -> node.leftovers().stream())
                .filter(PlannedLeftover::waits)
                .count();
        if (waiting > 0) {
            totals.add(LeftoverText.waiting((int) waiting));
        }
        if (totals.isEmpty()) {
            totals.add(Messages.text("PlanMarkdown.noChanges"));
        }
        int leftovers =
                plan.nodes().stream().mapToInt(node -> node.leftovers().size()).sum();
        if (leftovers > 0) {
            totals.add(RunText.count(leftovers, "leftover"));
        }
        text.append(String.join(", ", totals)).append("\n\n");
        if (plan.commit() != null) {
            text.append("Commit ").append(code(plan.commit()));
            text.append(plan.dirty() ? " " + Messages.text("PlanMarkdown.localChanges") + "\n\n" : "\n\n");
        }
        risks(plan.nodes());
        plan.warnings()
                .forEach(warning -> text.append(Messages.text("PlanMarkdown.warning", code(warning)))
                        .append("\n\n"));
        leftovers(plan.nodes());
        failed.forEach(node -> {
            List<String> lines = String.valueOf(node.message()).lines().toList();
            text.append("**").append(node.name()).append("** failed: ").append(code(lines.get(0)));
            text.append(lines.size() > 1 ? "\n" : "");
            lines.stream().skip(1).forEach(line -> text.append("\n- ").append(code(line.strip())));
            ends.put(node.name(), text.length());
            text.append("\n\n");
        });
        changed.values().forEach(this::add);
        if (!unchanged.isEmpty() && changes + failed.size() > 0) {
            text.append(Messages.text("PlanMarkdown.unchanged", names(unchanged)))
                    .append("\n");
        }
    }

    private void risks(List<PlannedNode> nodes) {
        Map<String, List<PlannedNode>> risks = new LinkedHashMap<>();
        for (PlannedNode node : nodes) {
            node.risks()
                    .forEach(risk -> risks.computeIfAbsent(risk, key -> new ArrayList<>())
                            .add(node));
        }
        risks.forEach((risk, at) -> text.append(Messages.text("PlanMarkdown.risk", names(at), code(risk)))
                .append("\n\n"));
    }

    private void leftovers(List<PlannedNode> nodes) {
        Map<PlannedLeftover, List<PlannedNode>> leftovers = new LinkedHashMap<>();
        for (boolean access : List.of(true, false)) {
            nodes.forEach(node -> node.leftovers().stream()
                    .filter(leftover -> leftover.access() == access)
                    .forEach(leftover -> leftovers
                            .computeIfAbsent(leftover, key -> new ArrayList<>())
                            .add(node)));
        }
        if (!leftovers.isEmpty()) {
            text.append(Messages.text("PlanMarkdown.leftovers")).append("\n| --- | --- | --- |\n");
            leftovers.forEach((leftover, at) -> row(names(at), leftover.name(), LeftoverText.fate(leftover)));
            text.append('\n');
        }
    }

    private void add(List<PlannedNode> nodes) {
        PlannedNode first = nodes.get(0);
        text.append("**").append(names(nodes)).append("**\n\n| | resource | change |\n| --- | --- | --- |\n");
        commands(first, "before");
        for (PlannedNode.Resource resource : first.resources()) {
            row(
                    resource.module(),
                    resource.resource(),
                    resource.undecided() ? PlanTable.UNDECIDED : PlanTable.changes(resource.changes()));
        }
        for (PlannedNode.Handler handler : first.handlers()) {
            row(
                    handler.module(),
                    "handler " + handler.handler(),
                    handler.undecided() ? PlanTable.UNDECIDED : Messages.text("PlanTable.wouldRun"));
        }
        commands(first, "after");
        nodes.forEach(node -> ends.put(node.name(), text.length()));
        text.append('\n');
        first.resources().forEach(this::diffs);
    }

    private void commands(PlannedNode node, String when) {
        node.commands().stream()
                .filter(command -> command.when().equals(when))
                .forEach(command -> row(when, "on " + String.join(", ", command.on()), command.command()));
    }

    private void row(String module, String resource, String change) {
        text.append("| ").append(module).append(" | ").append(cell(resource)).append(" | ");
        text.append(change.lines().map(PlanMarkdown::cell).collect(Collectors.joining("<br>")));
        text.append(" |\n");
    }

    private void diffs(PlannedNode.Resource resource) {
        if (diffs == Diffs.NONE) {
            return;
        }
        for (ShownChange change : resource.changes()) {
            for (String diff : Diffs.among(List.of(change))) {
                String title = resource.resource() + ": " + Diffs.count(diff);
                boolean folded = diff.lines().count() > OPEN_LINES;
                String fence = "`".repeat(Math.max(3, longestRun(diff) + 1));
                String fenced = fence + "diff\n" + diff + (diff.endsWith("\n") ? "" : "\n") + fence + "\n\n";
                String block = folded
                        ? "<details><summary><code>" + html(title) + "</code></summary>\n\n" + fenced + "</details>\n\n"
                        : code(title) + "\n\n" + fenced;
                int size = bytes(block);
                if (size <= bytesForDiffs) {
                    bytesForDiffs -= size;
                    text.append(block);
                } else {
                    diffsLeftOut++;
                    text.append(Messages.text("PlanMarkdown.diffLeftOut", code(title)))
                            .append("\n\n");
                }
            }
        }
    }

    private static String names(List<PlannedNode> nodes) {
        return nodes.stream().map(PlannedNode::name).collect(Collectors.joining(", "));
    }

    private static String cell(String value) {
        return code(value).replace("|", "\\|");
    }

    /** Formats {@code value} as code, so that none of its characters has a special meaning. */
    private static String code(String value) {
        String line = value.lines().collect(Collectors.joining(" "));
        String fence = "`".repeat(longestRun(line) + 1);
        String space = fence.length() > 1 ? " " : "";
        return line.isBlank() ? "" : fence + space + line + space + fence;
    }

    private static int longestRun(String value) {
        int longest = 0;
        int run = 0;
        for (int i = 0; i < value.length(); i++) {
            run = value.charAt(i) == '`' ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private static String html(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
