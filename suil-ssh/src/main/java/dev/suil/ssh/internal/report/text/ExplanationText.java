package dev.suil.ssh.internal.report.text;

import dev.suil.Explanation;
import dev.suil.data.Mapping;
import dev.suil.data.Value;
import dev.suil.internal.resolve.provenance.Contribution;
import dev.suil.internal.resolve.provenance.Explanations;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.resolve.provenance.Lookup;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.resolve.provenance.Part;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.WrittenText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explanations as text: a row for each layer that affects the value, the results of its lookups, and the value. Each
 * line of the value shows where it comes from.
 */
public final class ExplanationText {

    private static final List<String> HEADER = List.of(
            Messages.text("ExplanationText.layerHeading"), "effect", Messages.text("ExplanationText.valueHeading"));

    private final Colours colours;
    private final int width;
    private final boolean allLayers;
    private final LookupText lookups;

    /**
     * @param allLayers whether to also show layers that do not affect the value
     * @param verbose whether to show long results in full
     */
    public ExplanationText(Colours colours, boolean allLayers, boolean verbose, int width) {
        this.width = width;
        this.colours = colours;
        this.allLayers = allLayers;
        this.lookups = new LookupText(verbose);
    }

    public String of(Explanation explanations) {
        StringBuilder text = new StringBuilder();
        for (NodeExplanation explanation : ((Explanations) explanations).list()) {
            text.append(text.isEmpty() ? "" : "\n");
            add(text, explanation, colours.heading(explanation.node()) + ": ");
            for (Part reference : explanation.references()) {
                add(
                        text.append('\n'),
                        new NodeExplanation(explanation.node(), explanation.layers(), reference, List.of()),
                        Messages.text("ExplanationText.refersTo") + " ");
            }
        }
        return text.toString();
    }

    /** A value as YAML, with the origin of each line. */
    public static String withOrigins(Mapping value, int indent, Colours colours) {
        return AnnotatedYaml.withOrigins(value, indent, colours);
    }

    private void add(StringBuilder text, NodeExplanation explanation, String heading) {
        Part root = explanation.root();
        text.append(heading)
                .append(TerminalSanitizer.inLine(root.path().toString()))
                .append("\n\n");
        if (!explanation.isEmpty() || allLayers) {
            rows(text, explanation);
        } else {
            text.append("  " + Messages.text("ExplanationText.noLayer") + "\n");
        }
        for (Lookup lookup : lookupsOf(root)) {
            text.append('\n').append(lookups.of(lookup));
        }
        value(text.append('\n'), root);
    }

    private void rows(StringBuilder text, NodeExplanation explanation) {
        Map<LayerLookup, Contribution> parts = new IdentityHashMap<>(); // two assignments can be equal
        explanation.root().contributions().forEach(part -> parts.put(part.layer(), part));
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEADER);
        for (LayerLookup layer : explanation.layers()) {
            Contribution part = parts.get(layer);
            if (part != null) {
                rows.add(List.of(TerminalSanitizer.inLine(part.place().toString()), effect(part), written(part)));
            } else if (allLayers) {
                rows.add(List.of(TerminalSanitizer.inLine(layer.file()), absence(layer), ""));
            }
        }
        if (allLayers) {
            rows = withFinders(rows, explanation.layers());
        }
        List<String> lines = Table.columns(rows, width - 2).lines().toList();
        text.append("  ").append(colours.faint(lines.get(0))).append('\n');
        lines.subList(1, lines.size())
                .forEach(line -> text.append("  ").append(line).append('\n'));
    }

    /** Adds a column that shows why each layer applies to the node. */
    private static List<List<String>> withFinders(List<List<String>> rows, List<LayerLookup> layers) {
        List<List<String>> wider = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = rows.get(i);
            wider.add(List.of(
                    row.get(0),
                    i == 0 ? Messages.text("ExplanationText.patternHeading") : finder(layers.get(i - 1)),
                    row.get(1),
                    row.get(2)));
        }
        return wider;
    }

    private static String finder(LayerLookup layer) {
        String module = layer.module() == null
                ? ""
                : "module " + layer.module()
                        + (layer.requiredBy() == null
                                ? ""
                                : Messages.text("ExplanationText.requiredBy", layer.requiredBy()));
        if (layer.pattern() != null) {
            return layer.pattern() + (layer.requiredBy() == null ? "" : " (" + module + ")");
        }
        return layer.module() != null ? module : layer.file().startsWith("data/") ? "common.yaml" : "--set";
    }

    private static String absence(LayerLookup layer) {
        return switch (layer.state()) {
            case FOUND -> Messages.text("ExplanationText.noValue");
            case ABSENT -> Messages.text("ExplanationText.noSuchFile");
            case OS_UNKNOWN -> Messages.text("ExplanationText.unknownOs");
            case NO_LABEL -> Messages.text("ExplanationText.noLabel");
        };
    }

    private static String written(Contribution part) {
        return part.deletes() ? "" : WrittenText.of(part.written());
    }

    private static String effect(Contribution part) {
        String word = switch (part.effect()) {
            case SET -> "set";
            case MERGED -> "merged";
            case APPENDED -> "appended";
            case REPLACED -> "replaced";
            case DELETED -> "deleted";
            case LOOKED_UP -> Messages.text("ExplanationText.lookedUp");
            case NOTHING ->
                part.tag() == null
                        ? Messages.text("ExplanationText.addsNothing")
                        : Messages.text("ExplanationText.nothingToDelete");
        };
        return part.tag() == null ? word : Messages.text("ExplanationText.effectOfTag", word, part.tag());
    }

    /** The lookups of the value and all its parts, without duplicates. */
    private static Set<Lookup> lookupsOf(Part root) {
        Map<Lookup, Boolean> once = new IdentityHashMap<>();
        Set<Lookup> found = new LinkedHashSet<>();
        List<Part> open = new ArrayList<>(List.of(root));
        while (!open.isEmpty()) {
            Part part = open.remove(open.size() - 1);
            for (Lookup lookup : part.lookups()) {
                if (once.put(lookup, true) == null) {
                    found.add(lookup);
                }
            }
            List<Part> parts = new ArrayList<>(part.parts());
            Collections.reverse(parts);
            open.addAll(parts);
        }
        return found;
    }

    private void value(StringBuilder text, Part root) {
        @Nullable Value value = root.value();
        if (value == null) {
            text.append("  " + Messages.text("ExplanationText.valueNone") + "\n");
            return;
        }
        AnnotatedYaml yaml = new AnnotatedYaml(colours);
        text.append("  value:");
        text.append(yaml.of(root, value, 4));
    }
}
