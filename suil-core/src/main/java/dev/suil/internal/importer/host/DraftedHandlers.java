package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.HostReport.Entry;
import dev.suil.internal.support.data.Glob;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the handler that must run after a file changes. */
final class DraftedHandlers {

    /** Files that need a command after a change. Each row holds a pattern, handler name and command. */
    private static final List<List<String>> COMMANDS = List.of(
            List.of("/etc/default/grub*", "update grub", "update-grub"),
            List.of("/etc/aliases", "update aliases", "newaliases"),
            List.of("/etc/ca-certificates.conf", "update certificates", "update-ca-certificates"),
            List.of("/usr/local/share/ca-certificates/*", "update certificates", "update-ca-certificates"),
            List.of("/etc/sysctl*", "apply kernel settings", "systemctl restart systemd-sysctl"),
            List.of("/etc/tmpfiles.d/*", "create files", "systemd-tmpfiles --create"),
            List.of("/etc/udev/rules.d/*", "apply udev rules", "udevadm control --reload"));

    /** Other programs read files in these folders whenever they need them. */
    private static final String READ_LATER =
            "/etc/(apt|cron[^/]*|default|logrotate[.]d|pam[.]d|profile[.]d|security|ssl|sudoers)(/.*|[.]d/.*)?"
                    + "|/etc/(crontab|sudoers)";

    /** These services apply all settings on reload. */
    private static final Set<String> RELOADED = Set.of("apache2", "fail2ban", "haproxy", "nginx", "ssh");

    private final HostReport report;
    private final ModuleDraft draft;
    private final Set<String> active;

    DraftedHandlers(HostReport report, ModuleDraft draft) {
        this.report = report;
        this.draft = draft;
        this.active = report.column("active");
    }

    /** The value of {@code notify} for a file; empty if nothing must run. */
    Optional<String> of(Entry file) {
        for (List<String> row : COMMANDS) {
            if (Glob.of(row.get(0)).matches(file.path())) {
                draft.handler(row.get(1), row.get(2));
                return Optional.of(row.get(1));
            }
        }
        boolean reload =
                !file.path().startsWith("/etc/default/") && !unit(file.path()).isPresent();
        return service(file)
                .filter(Services::isUnit)
                .map(unit -> unit.replaceFirst("[.]service$", ""))
                .map(unit -> (reload && RELOADED.contains(unit) ? "reload " : "restart ") + unit);
    }

    /** The active unit that reads a file. */
    private Optional<String> service(Entry file) {
        Optional<String> unit = unit(file.path());
        if (unit.isPresent()) {
            return unit.filter(active::contains);
        }
        boolean ofPackage = report.column("changed").contains(file.path());
        boolean readLater =
                file.path().matches(READ_LATER) && !(ofPackage && file.path().startsWith("/etc/default/"));
        if (readLater || !file.path().startsWith("/etc/")) {
            return Optional.empty();
        }
        String folder = file.path().split("/")[2].replaceFirst("[.].*", "");
        List<String> services = report.rows("unit").stream()
                .filter(row -> file.packages().contains(row.get(0)))
                .filter(row -> ofPackage || isRelated(folder, row.get(0)) || isRelated(folder, row.get(1)))
                .map(row -> row.get(1))
                .filter(name -> name.endsWith(".service") && active.contains(name))
                .distinct()
                .toList();
        return services.size() == 1 ? Optional.of(services.get(0)) : Optional.empty();
    }

    private static boolean isRelated(String folder, String name) {
        return name.contains(folder) || folder.equals("mysql") && name.contains("mariadb");
    }

    /** The unit that a systemd file describes or configures; empty for other files. */
    private static Optional<String> unit(String path) {
        String name = path.replaceFirst("^/(etc|usr/local/lib)/systemd/system/", "");
        if (!name.equals(path)) {
            return Optional.of(name.replaceFirst("[.]d/.*$", ""));
        }
        return path.matches("/etc/systemd/\\w+[.]conf([.]d/.*)?")
                ? Optional.of("systemd-" + path.split("/")[3].replaceFirst("[.].*", ".service"))
                : Optional.empty();
    }
}
