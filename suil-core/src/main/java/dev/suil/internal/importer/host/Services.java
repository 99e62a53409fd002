package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.HostReport.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Drafts systemd units that were created by hand, enabled, disabled or masked. */
final class Services {

    private static final String GROUP = "Services";
    private static final String FOLDER = "/etc/systemd/system/";

    /** Units that systemd itself enables when it is installed. */
    private static final Set<String> OF_SYSTEMD =
            Set.of("getty@tty1.service", "remote-fs.target", "systemd-pstore.service");

    private Services() {}

    /** Whether {@code name} is the full name of a unit, and not of a template. */
    static boolean isUnit(String name) {
        return name.matches("[A-Za-z0-9:_.][A-Za-z0-9:_.@-]*[.](service|timer|socket|path|mount|target)")
                && !name.contains("@.");
    }

    /** Drafts the units after all files that they need. */
    static void draft(HostReport report, ModuleDraft draft, DraftedFiles files) {
        Set<String> active = report.column("active");
        Set<String> own = new TreeSet<>();
        Set<String> masked = new TreeSet<>();
        Set<String> enabledByHand = new TreeSet<>();
        files.rest()
                .filter(entry -> entry.path().matches("/(etc|usr/local/lib)/systemd/system/.*"))
                .forEach(entry -> {
                    String name = entry.name();
                    boolean inFolder = !entry.path()
                            .substring(entry.path().indexOf("/system/") + 8)
                            .contains("/");
                    if (entry.type() == 'f') {
                        if (inFolder && isUnit(name)) {
                            own.add(name);
                        }
                    } else if (entry.target().equals("/dev/null") && inFolder && isUnit(name)) {
                        masked.add(name);
                        files.skip(entry);
                    } else if (entry.path().contains(".wants/") || entry.path().contains(".requires/")) {
                        if (isUnit(name)) {
                            enabledByHand.add(name);
                        }
                        files.skip(entry);
                    } else if (entry.target().matches("((/usr)?/lib/systemd/.*|/etc/systemd/.*|[^/]*)")
                            && !name.equals("default.target")) {
                        files.skip(entry); // an alias, which systemd creates when it enables the unit
                    }
                });
        files.draft(GROUP, entry -> entry.path().matches("/(etc|usr/local/lib)/systemd/.*"));

        Set<String> enabled = enabled(report);
        Map<String, Map<String, Object>> states = new TreeMap<>();
        own.addAll(enabledByHand);
        own.removeAll(masked);
        for (String unit : own) {
            Map<String, Object> state = new LinkedHashMap<>();
            if (active.contains(unit)) {
                state.put("running", true);
            }
            if (enabled.contains(unit)) {
                state.put("enabled", true);
            }
            states.put(unit, state);
        }
        for (String unit : disabled(report, enabled)) {
            Map<String, Object> state = new LinkedHashMap<>();
            if (!active.contains(unit)) {
                state.put("running", false);
            }
            state.put("enabled", false);
            states.put(unit, state);
        }
        masked.forEach(unit -> states.put(unit, Map.of("masked", true)));
        Map<Map<String, Object>, List<String>> units = new LinkedHashMap<>();
        states.forEach((unit, state) ->
                units.computeIfAbsent(state, same -> new ArrayList<>()).add(unit.replaceFirst("[.]service$", "")));
        units.remove(Map.of());
        units.forEach((state, names) -> {
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("service", names.size() == 1 ? names.get(0) : names);
            item.putAll(state);
            draft.add(GROUP, item);
        });
    }

    /** All units that start at boot because another one wants them. */
    private static Set<String> enabled(HostReport report) {
        Set<String> enabled = new HashSet<>();
        for (Entry entry : report.entries()) {
            if (entry.type() == 'l'
                    && entry.path().startsWith(FOLDER)
                    && entry.path().matches(".*[.](wants|requires)/[^/]+")) {
                enabled.add(entry.name());
            }
        }
        return enabled;
    }

    /** Units that packages enabled when they were installed, and that are not enabled any more. */
    private static Set<String> disabled(HostReport report, Set<String> enabled) {
        Set<String> installed = new HashSet<>();
        report.rows("unit").forEach(row -> installed.add(row.get(1)));
        Set<String> disabled = new TreeSet<>();
        Stream.concat(report.column("enabled").stream(), OF_SYSTEMD.stream())
                .map(link -> link.substring(link.lastIndexOf('/') + 1))
                .filter(unit -> isUnit(unit) && installed.contains(unit.replaceFirst("@[^.]*", "@")))
                .forEach(disabled::add);
        disabled.removeAll(enabled);
        return disabled;
    }
}
