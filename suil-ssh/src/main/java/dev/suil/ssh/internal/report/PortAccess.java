package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.ssh.internal.report.Access.Way;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Says which ports open and close when the rules of a firewall item change. */
final class PortAccess {

    private PortAccess() {}

    static List<Access> of(ReportedStep step) {
        List<Access> found = new ArrayList<>();
        step.change("content").ifPresent(rules -> found.addAll(of(Items.of(rules))));
        boolean absent = step.changes().stream().anyMatch(ReportedStep::isRemoval);
        if (!step.subject().equals(Access.FIREWALL)) {
            // A plan does not have the ports of a rule that goes, and a diff has them apart.
            boolean planned =
                    step.change("type").filter(ReportedStep::isRemoval).isPresent();
            found.addAll(planned && found.isEmpty() ? List.of(closing(step.name())) : List.of());
        } else if (step.kind() == RowMark.NEW) {
            found.add(Access.other(RowMark.REMOVED, Messages.text("Access.firewallOn")));
        } else if (step.kind() == RowMark.REMOVED && absent) {
            found.add(Access.other(RowMark.NEW, Messages.text("Access.firewallOff")));
        }
        step.change("items").ifPresent(gone -> Items.of(gone).removed().forEach(name -> found.add(closing(name))));
        return found;
    }

    private static Access closing(String rule) {
        return Access.other(RowMark.REMOVED, Messages.text("PortAccess.ruleGoes", rule));
    }

    private static List<Access> of(Items rules) {
        Map<String, List<String>> before = senders(rules.removed());
        Map<String, List<String>> after = senders(rules.added());
        Set<String> ports = new LinkedHashSet<>(after.keySet());
        ports.addAll(before.keySet());
        Map<Items, List<String>> alike = new LinkedHashMap<>();
        for (String port : ports) {
            Items senders = Items.between(before.getOrDefault(port, List.of()), after.getOrDefault(port, List.of()));
            if (senders.size() > 0) {
                alike.computeIfAbsent(senders, any -> new ArrayList<>()).add(port);
            }
        }
        List<Access> found = new ArrayList<>();
        alike.forEach((senders, same) -> found.add(of(same, senders)));
        return found;
    }

    private static Access of(List<String> ports, Items senders) {
        String port = ports.equals(List.of("")) ? Messages.text("PortAccess.all") : "port " + String.join(", ", ports);
        String added = names(senders.added());
        String removed = names(senders.removed());
        if (senders.added().isEmpty()) {
            return new Access(
                    RowMark.REMOVED, Way.PORT, port + " " + removed, Messages.text("PortAccess.closes", port, removed));
        } else if (senders.removed().contains("")) {
            return Access.other(RowMark.REMOVED, Messages.text("PortAccess.narrows", port, added));
        }
        return senders.removed().isEmpty()
                ? new Access(RowMark.NEW, Way.PORT, port + " " + added, Messages.text("PortAccess.opens", port, added))
                : Access.other(RowMark.NEW, Messages.text("PortAccess.moves", port, added, removed));
    }

    private static String names(List<String> senders) {
        return senders.contains("") ? Messages.text("PortAccess.everyone") : String.join(", ", senders);
    }

    /** The addresses that may use each port. The host itself always may. */
    private static Map<String, List<String>> senders(List<String> rules) {
        Map<String, List<String>> senders = new LinkedHashMap<>();
        for (String rule : rules) {
            FirewallRules.opened(rule).forEach((port, sender) -> {
                if (!sender.equals("127.0.0.1") && !sender.equals("::1")) {
                    senders.computeIfAbsent(port, any -> new ArrayList<>()).add(sender);
                }
            });
        }
        return senders;
    }
}
