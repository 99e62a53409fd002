package dev.suil.ssh.internal.report.text;

import dev.suil.data.Value;
import dev.suil.internal.resolve.provenance.Lookup;
import dev.suil.internal.resolve.provenance.LookupAnswer;
import dev.suil.internal.resolve.provenance.LookupAnswer.Reason;
import dev.suil.internal.resolve.provenance.LookupAnswer.Skip;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.FormatPart;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Literal;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.WrittenText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the results of a lookup for each node, and the skipped nodes with the reason. */
record LookupText(boolean verbose) {

    private static final int MOST = 20;

    String of(Lookup lookup) {
        List<List<String>> rows = new ArrayList<>();
        Map<Reason, List<String>> others = new EnumMap<>(Reason.class);
        for (LookupAnswer answer : lookup.answers()) {
            for (Value value : answer.values()) {
                rows.add(List.of(
                        answer.node(),
                        WrittenText.of(value),
                        TerminalSanitizer.inLine(value.origin().toString())));
            }
            for (Skip skip : answer.skips()) {
                if (skip.place() == null) {
                    others.computeIfAbsent(skip.reason(), r -> new ArrayList<>())
                            .add(answer.node());
                } else {
                    rows.add(List.of(
                            answer.node(),
                            Messages.text("LookupText.skipped", why(skip.reason(), lookup.marker())),
                            TerminalSanitizer.inLine(skip.place().toString())));
                }
            }
        }
        StringBuilder text = new StringBuilder("  ")
                .append(Messages.text(
                        "LookupText.heading",
                        TerminalSanitizer.inLine(question(lookup.marker())),
                        TerminalSanitizer.inLine(lookup.marker().origin().toString())))
                .append('\n');
        if (lookup.count() == 0) {
            text.append("    " + Messages.text("LookupText.foundNothing") + "\n");
        }
        int shown = verbose ? rows.size() : Math.min(rows.size(), MOST);
        Table.columns(rows.subList(0, shown), Integer.MAX_VALUE)
                .lines()
                .forEach(line -> text.append("    ").append(line).append('\n'));
        if (shown < rows.size()) {
            text.append("    ")
                    .append(Messages.text("LookupText.more", rows.size() - shown))
                    .append("\n");
        }
        others.forEach((reason, nodes) -> text.append("    skipped: ")
                .append(why(reason, lookup.marker()))
                .append(": ")
                .append(names(nodes))
                .append('\n'));
        return text.toString();
    }

    private String names(List<String> nodes) {
        int shown = verbose ? nodes.size() : Math.min(nodes.size(), MOST / 4);
        String names = String.join(", ", nodes.subList(0, shown));
        return shown == nodes.size() ? names : Messages.text("Suggest.andMore", names, nodes.size() - shown);
    }

    private static String why(Reason reason, LookupMarker marker) {
        return switch (reason) {
            case NAME -> Messages.text("LookupText.otherName");
            case ROLE -> Messages.text("LookupText.otherRole");
            case SELF ->
                marker.self() == Self.ONLY ? Messages.text("LookupText.notSelf") : Messages.text("LookupText.self");
            case NOT_SET ->
                Messages.text(
                        "LookupText.noValue",
                        TerminalSanitizer.inLine(marker.field().toString()));
            case LABELS -> Messages.text("LookupText.otherLabels");
            case ENVIRONMENT -> Messages.text("LookupText.otherEnvironment");
            case UNKNOWN -> Messages.text("LookupText.unknown");
            case EMPTY -> "empty";
            case IP -> marker.ip() == Ip.V4 ? Messages.text("LookupText.noIpv4") : Messages.text("LookupText.noIpv6");
        };
    }

    /** The lookup in short form: its field, and the options that are not at their defaults. */
    private static String question(LookupMarker marker) {
        StringBuilder text = new StringBuilder(marker.fact() ? "fact " : "").append(marker.field());
        if (!marker.nodes().equals("*")) {
            text.append(", nodes ").append(marker.nodes());
        }
        if (marker.role() != null) {
            text.append(", role ").append(marker.role());
        }
        marker.labels()
                .forEach((name, value) ->
                        text.append(", label ").append(name).append('=').append(value));
        if (marker.ip() != Ip.ANY) {
            text.append(", ip ").append(word(marker.ip()));
        }
        if (marker.self() != Self.INCLUDE) {
            text.append(", self ").append(word(marker.self()));
        }
        if (marker.one()) {
            text.append(", one");
        }
        if (marker.optional()) {
            text.append(", optional");
        }
        if (marker.format() != null) {
            text.append(", format \"");
            for (FormatPart part : marker.format()) {
                text.append(part instanceof Literal literal ? literal.text() : "{" + word((Enum<?>) part) + "}");
            }
            text.append('"');
        }
        return text.toString();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
