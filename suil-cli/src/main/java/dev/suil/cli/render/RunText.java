package dev.suil.cli.render;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.ExplanationText;
import dev.suil.ssh.internal.report.text.Table;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a run as text: its phases, nodes and modules, or the configuration of each node. */
public final class RunText {

    /** The hint shown if there are no nodes. */
    public static final String NO_NODES = Messages.text("RunText.noNodesHint");

    private static final String AS_ABOVE = Messages.text("RunText.asAbove");

    private final Colours colours;
    private final int width;

    /** @param width the available columns; {@code Integer.MAX_VALUE} for no limit */
    public RunText(Colours colours, int width) {
        this.colours = colours;
        this.width = width;
    }

    /** Formats phases, nodes and modules, with a table for each phase. */
    public String overview(Directory directory) {
        StringBuilder text = new StringBuilder(head(directory));
        List<String> provisional = new ArrayList<>();
        for (Directory.Phase phase : directory.phases()) {
            if (phase.nodes().isEmpty()) {
                continue;
            }
            text.append('\n').append(head(phase));
            List<Node> nodes = phase.nodes().stream()
                    .flatMap(name -> directory.node(name).stream())
                    .toList();
            text.append(table(nodes));
            nodes.stream().filter(Node::provisional).map(Node::name).forEach(provisional::add);
        }
        if (!provisional.isEmpty()) {
            String facts = provisional.size() == 1 ? "--node " + provisional.get(0) : flags(directory.run());
            String note = Messages.text("RunText.provisional", facts);
            text.append('\n')
                    .append(String.join("\n", Wrapping.wrap(note, width)))
                    .append('\n');
        }
        return text.toString();
    }

    /**
     * Formats the connection settings of each node and the configuration of its modules, with digests instead of
     * secrets.
     *
     * @param origins whether to show the file and line of every value
     */
    public String configuration(Directory directory, boolean origins) {
        StringBuilder text = new StringBuilder(head(directory));
        for (Directory.Phase phase : directory.phases()) {
            if (!phase.nodes().isEmpty()) {
                text.append(head(phase));
                phase.nodes().forEach(name -> directory.node(name).ifPresent(node -> add(text, node, origins)));
            }
        }
        return text.toString();
    }

    private static String head(Directory directory) {
        boolean none = directory.nodes().isEmpty() && directory.run().isAll();
        return RunJson.words(directory.run()) + ": "
                + Messages.count(directory.nodes().size(), "node") + "\n" + (none ? NO_NODES + "\n" : "");
    }

    private String head(Directory.Phase phase) {
        String parallel = phase.parallel() > 1 ? Messages.text("RunText.parallel", phase.parallel()) : "";
        return colours.heading("phase " + phase.name()) + parallel + "\n";
    }

    private Table table(List<Node> nodes) {
        boolean labels = nodes.stream().anyMatch(node -> !node.labels().isEmpty());
        Table table = new Table(width, 2)
                .wrapping(colours::heading)
                .wrapping(text -> text)
                .column(text -> text);
        if (labels) {
            table.wrapping(text -> text);
        }
        table.wrapping(text -> text);
        List<String> header = new ArrayList<>(List.of("node", "role", "os"));
        header.addAll(labels ? List.of("labels", "modules") : List.of("modules"));
        table.row(header.toArray(String[]::new));
        String above = "";
        for (Node node : nodes) {
            OsFacts os = node.os().orElse(null);
            String system = os == null ? Messages.text("PackageUpgrades.unknown") : os.family() + " " + os.release();
            List<String> row = new ArrayList<>(List.of(node.name(), node.role(), system));
            if (labels) {
                row.add(labels(node, "\n"));
            }
            String modules = modules(node) + (node.provisional() ? " (provisional)" : "");
            row.add(modules.equals(above) && modules.length() > AS_ABOVE.length() ? AS_ABOVE : modules);
            above = modules;
            table.row(row.toArray(String[]::new));
        }
        return table;
    }

    private static String labels(Node node, String between) {
        return node.labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(between));
    }

    private static String head(Node node, Colours colours) {
        StringBuilder text = new StringBuilder();
        text.append("  ").append(colours.heading(node.name())).append("  role ").append(node.role());
        OsFacts os = node.os().orElse(null);
        text.append(os == null ? "" : ", " + os.family() + " " + os.release());
        text.append(node.labels().isEmpty() ? "" : ", " + labels(node, ", "));
        text.append('\n').append("    modules: ").append(modules(node)).append('\n');
        if (node.provisional()) {
            text.append("    ")
                    .append(Messages.text("RunText.provisionalNode", node.name()))
                    .append('\n');
        }
        return text.toString();
    }

    private void add(StringBuilder text, Node node, boolean origins) {
        text.append(Wrapping.indented(head(node, colours), width));
        if (origins) {
            text.append("    deployment:")
                    .append(ExplanationText.withOrigins(node.deployment(), 6, colours))
                    .append("    config:")
                    .append(ExplanationText.withOrigins(node.config(), 6, colours));
            return;
        }
        text.append(YamlWriter.entry("deployment", node.deployment(), 4));
        text.append(YamlWriter.entry("config", node.config(), 4));
    }

    private static String modules(Node node) {
        List<String> names = new ArrayList<>();
        List<String> modules = node.moduleNames();
        int group = 0; // adjacent modules that are required by the same module share one note
        for (int i = 0; i < modules.size(); i++) {
            String name = modules.get(i);
            String by = node.requiredBy(name).orElse(null);
            group = by == null ? 0 : group + 1;
            if (by == null
                    || (i + 1 < modules.size()
                            && by.equals(node.requiredBy(modules.get(i + 1)).orElse(null)))) {
                names.add(name);
            } else {
                names.add(
                        group == 1
                                ? Messages.text("RunText.requiredBy", name, by)
                                : Messages.text("RunText.severalRequiredBy", name, group, by));
                group = 0;
            }
        }
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    /** The options that select this run. */
    private static String flags(Run run) {
        return run.isAll() ? "--all" : (run.role() == null ? "--node " : "--role ") + run.name();
    }
}
