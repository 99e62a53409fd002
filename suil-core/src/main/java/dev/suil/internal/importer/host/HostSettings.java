package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.HostReport.Entry;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.workspace.Names;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Drafts system-wide settings that have their own resource types: hostnames, time zone, locales, kernel settings and
 * mounts.
 */
final class HostSettings {

    private static final String SYSTEM = "System";
    private static final String MOUNTS = "Mounts";

    private static final Pattern LOCALE = Pattern.compile("([a-z]{2,3}_[A-Z]{2}[.]([A-Za-z0-9-]+)(?:@[a-z]+)?)");
    private static final Pattern SETTING = Pattern.compile("([a-z][\\w./:@-]*[./][\\w./:@-]*)\\s*=\\s*(.*)");

    /** The mount points that the installer sets up. */
    private static final String OF_INSTALLER = "/|/(boot|efi|proc|dev)(/.*)?|/media/(cdrom|floppy|usb).*";

    private static final String LOCAL_DEVICE = "(/dev/|UUID=|LABEL=|PARTUUID=|PARTLABEL=|ID=).*";

    private final String node;
    private final HostReport report;
    private final ModuleDraft draft;
    private final DraftedFiles files;
    private final Set<String> packages;

    private HostSettings(String node, HostReport report, ModuleDraft draft, DraftedFiles files, Set<String> packages) {
        this.node = node;
        this.report = report;
        this.draft = draft;
        this.files = files;
        this.packages = packages;
    }

    /** @param packages the packages already in the draft */
    static void draft(String node, HostReport report, ModuleDraft draft, DraftedFiles files, Set<String> packages) {
        HostSettings settings = new HostSettings(node, report, draft, files, packages);
        settings.names();
        settings.timezone();
        settings.locales();
        settings.alternatives();
        settings.kernel();
        settings.mounts();
    }

    private void add(String group, Object... fields) {
        Map<String, Object> item = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            item.put(fields[i].toString(), fields[i + 1]);
        }
        draft.add(group, item);
    }

    private String content(String path) {
        Bytes content = report.contents().get(path);
        return content == null ? "" : new String(content.toArray(), StandardCharsets.UTF_8);
    }

    /** Drafts the hostname, unless it follows from the node name, and the entries for other hosts. */
    private void names() {
        String name = files.take("/etc/hostname").orElse("").strip();
        String now = String.join("", report.column("name"));
        Set<String> own = new HashSet<>(List.of(node, node.replaceFirst("[.].*", "")));
        boolean renamed = !own.contains(name) && name.equals(now) && name.matches("[A-Za-z0-9][A-Za-z0-9.-]{0,63}");
        if (renamed) {
            add(SYSTEM, "hostname", name);
        }
        own.addAll(Set.copyOf(List.of(name, now, now.replaceFirst("[.].*", ""))));
        for (String line : files.take("/etc/hosts").orElse("").lines().toList()) {
            List<String> words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+"));
            boolean ofOwn = words.stream().anyMatch(own::contains);
            if (words.size() < 2 || !ModuleDraft.isLiteral(line)) {
                continue;
            } else if (renamed && words.contains(name) && words.get(0).equals("127.0.1.1")) {
                String match = "^127[.]0[.]1[.]1[[:space:]]";
                add(SYSTEM, "line", "/etc/hosts", "match", match, "text", ModuleDraft.literal(line));
            } else if (!ofOwn && !words.get(0).matches("127[.].*|::1|f[ef]0.::.*")) {
                add(SYSTEM, "line", "/etc/hosts", "text", ModuleDraft.literal(line));
            }
        }
    }

    private void timezone() {
        for (Entry localtime : files.rest()
                .filter(entry -> entry.path().equals("/etc/localtime"))
                .toList()) {
            String zone = localtime.target().replaceFirst(".*/zoneinfo/", "");
            String name = content("/etc/timezone").strip();
            if (zone.matches("[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*") && (name.isEmpty() || name.equals(zone))) {
                files.skip(localtime);
                add(SYSTEM, "timezone", zone);
            }
        }
        files.take("/etc/timezone");
    }

    private void locales() {
        String file = content("/etc/locale.conf").isEmpty() ? "/etc/default/locale" : "/etc/locale.conf";
        List<String> variables =
                content(file).lines().filter(line -> line.matches("[A-Z_]+=.*")).toList();
        Set<String> made = new LinkedHashSet<>();
        for (String line : content("/etc/locale.gen").lines().toList()) {
            Matcher locale = LOCALE.matcher(line.replaceFirst("\\s.*", ""));
            if (locale.matches() && line.strip().equals(locale.group(1) + " " + locale.group(2))) {
                made.add(locale.group(1));
            }
        }
        String standard = variables.stream()
                .filter(line -> line.startsWith("LANG="))
                .map(line -> line.substring(5))
                .filter(made::contains)
                .findFirst()
                .orElse("");
        if (!made.isEmpty() && !packages.contains("locales")) {
            add(SYSTEM, "package", "locales");
        }
        made.remove(standard);
        made.forEach(locale -> add(SYSTEM, "locale", locale));
        if (!standard.isEmpty()) {
            add(SYSTEM, "locale", standard, "default", true);
        }
        variables.stream()
                .filter(line -> !line.startsWith("LANG=") && ModuleDraft.isLiteral(line))
                .forEach(line -> add(SYSTEM, "line", file, "text", ModuleDraft.literal(line), "create", true));
        List.of("/etc/locale.conf", "/etc/default/locale", "/etc/locale.gen").forEach(files::take);
    }

    private void alternatives() {
        for (List<String> row : report.rows("alternative")) {
            if (row.get(0).matches("[\\w.+][\\w.+-]*")
                    && row.get(1).matches("/(usr/(?!local/)|bin/|sbin/)[\\w./+-]+")) {
                add(SYSTEM, "alternative", row.get(0), "path", row.get(1));
            } else {
                draft.leaveOut(Messages.text("HostSettings.unpackagedAlternatives"), row.get(0));
            }
        }
    }

    /** Drafts kernel settings from files that contain nothing else and whose values are in effect. */
    private void kernel() {
        Map<String, String> now = new HashMap<>();
        report.rows("sysctl").forEach(row -> now.put(row.get(0), row.get(1)));
        for (Entry file : files.rest()
                .filter(entry -> entry.path().matches("/etc/sysctl([.]d/.*)?[.]conf"))
                .toList()) {
            Map<String, String> settings = new LinkedHashMap<>();
            boolean simple = file.type() == 'f';
            for (String line : content(file.path()).lines().map(String::strip).toList()) {
                Matcher setting = SETTING.matcher(line);
                if (setting.matches()) {
                    String value = setting.group(2).strip().replaceAll("\\s+", " ");
                    String is = now.getOrDefault(setting.group(1), "");
                    simple &= (is.equals("*") || is.equals(value)) && settings.put(setting.group(1), value) == null;
                } else {
                    simple &= line.isEmpty() || line.startsWith("#") || line.startsWith(";");
                }
            }
            if (simple) {
                files.skip(file);
                settings.forEach((name, value) -> add(
                        Messages.text("HostSettings.kernelHeading"),
                        "sysctl",
                        name,
                        "value",
                        number(value),
                        "file",
                        file.path()));
            }
        }
        files.draft(
                Messages.text("HostSettings.kernelHeading"),
                entry -> entry.path().matches("/etc/(sysctl|modules-load|modprobe)[.].*"));
    }

    /** Converts {@code value} so that YAML writes it without quotes if it is a plain integer. */
    private static Object number(String value) {
        return value.matches("0|[1-9][0-9]{0,17}") ? (Object) Long.valueOf(value) : ModuleDraft.literal(value);
    }

    private void mounts() {
        boolean ofInstaller = false;
        for (String line : content("/etc/fstab").lines().map(String::strip).toList()) {
            if (line.startsWith("#")) {
                ofInstaller = line.contains(" during installation");
            } else if (!line.isEmpty()) {
                String[] fields = line.split("\\s+");
                if (fields.length > 2 && !ofInstaller && !fields[1].matches(OF_INSTALLER)) {
                    mount(fields);
                }
                ofInstaller = false;
            }
        }
        files.take("/etc/fstab");
    }

    private void mount(String[] fields) {
        String path = Mounts.text(fields[1]);
        String device = Mounts.text(fields[0]);
        List<String> options = fields.length > 3 ? List.of(fields[3].split(",")) : List.of("defaults");
        if (!path.startsWith("/")
                || !Names.isFilePath(path.substring(1))
                || !ModuleDraft.isLiteral(String.join(" ", fields))) {
            draft.leaveOut("mounts", fields[1].equals("none") ? device : fields[1]);
            return;
        } else if (!FoundSecrets.parts("", String.join(" ", fields)).isEmpty()) {
            draft.leaveOut(Messages.text("HostSettings.mountsWithPassword"), path);
            return;
        }
        List<Object> item = new ArrayList<>();
        item.addAll(
                List.of("mount", ModuleDraft.literal(path), "device", ModuleDraft.literal(device), "type", fields[2]));
        if (!options.equals(List.of("defaults"))) {
            item.addAll(List.of("options", options.size() == 1 ? options.get(0) : options));
        }
        if (fields.length > 4 && fields[4].matches("[1-9]")) {
            item.addAll(List.of("dump", number(fields[4])));
        }
        if (fields.length > 5 && fields[5].matches("[1-9]")) {
            item.addAll(List.of("pass", number(fields[5])));
        }
        if (report.column("mounted").contains(fields[1])) {
            item.addAll(List.of("mounted", true));
        }
        if (device.matches(LOCAL_DEVICE)) {
            // Other hosts do not have this disk.
            item.addAll(List.of("when", "node.name == \"" + node + "\""));
        } else if (options.contains("bind") && device.startsWith("/")) {
            add(MOUNTS, "directory", ModuleDraft.literal(device));
        }
        add(MOUNTS, item.toArray());
    }
}
