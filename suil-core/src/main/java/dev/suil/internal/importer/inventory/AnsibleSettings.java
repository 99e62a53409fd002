package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.data.ArrayEntries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The settings in a project's {@code ansible.cfg} that affect hosts and variables. */
final class AnsibleSettings {

    static final String FILE = "ansible.cfg";

    private static final Pattern SECTION = Pattern.compile("\\[([^]]+)].*");
    private static final Pattern SETTING = Pattern.compile("([^=:\\s]+)\\s*[=:]\\s*(.*)");

    /** The connection variables for which a setting is the default. */
    private static final Map<String, String> VARIABLES = Map.ofEntries(
            Map.entry("defaults.ansible_managed", "ansible_managed"),
            Map.entry("defaults.remote_user", "ansible_user"),
            Map.entry("defaults.remote_port", "ansible_port"),
            Map.entry("defaults.private_key_file", "ansible_private_key_file"),
            Map.entry("defaults.timeout", "ansible_timeout"),
            Map.entry("defaults.host_key_checking", "ansible_host_key_checking"),
            Map.entry("defaults.transport", "ansible_connection"),
            Map.entry("privilege_escalation.become", "ansible_become"),
            Map.entry("privilege_escalation.become_user", "ansible_become_user"),
            Map.entry("privilege_escalation.become_method", "ansible_become_method"),
            Map.entry("privilege_escalation.become_exe", "ansible_become_exe"),
            Map.entry("privilege_escalation.become_flags", "ansible_become_flags"),
            Map.entry("connection.retries", "ansible_ssh_retries"),
            Map.entry("ssh_connection.retries", "ansible_ssh_retries"),
            Map.entry("ssh_connection.timeout", "ansible_ssh_timeout"),
            Map.entry("ssh_connection.host_key_checking", "ansible_ssh_host_key_checking"),
            Map.entry("ssh_connection.ssh_args", "ansible_ssh_args"),
            Map.entry("ssh_connection.ssh_common_args", "ansible_ssh_common_args"),
            Map.entry("ssh_connection.ssh_extra_args", "ansible_ssh_extra_args"));

    /** The settings that change variables or logins, and that the import cannot follow. */
    private static final Pattern NOT_FOLLOWED = Pattern.compile("defaults\\.(vault_password_file|vault_identity_list"
            + "|vars_plugins|vars_plugins_enabled|precedence|yaml_valid_extensions|ask_pass|sudo|sudo_user"
            + "|(connection|become)_password_file)|privilege_escalation\\.become_ask_pass|\\w+_become_plugin\\..*");

    /** What Ansible replaces in {@code ansible_managed} with the file, the user or the time. */
    private static final Pattern FILLED_IN = Pattern.compile("[{%]");

    private final Path folder;
    private final Map<String, Scalar> settings = new LinkedHashMap<>();

    /** Reads the file in {@code folder}, if there is one. */
    AnsibleSettings(Path folder, SourceFiles files) {
        this.folder = folder;
        Path file = folder.resolve(FILE);
        if (Files.isRegularFile(file)) {
            files.text(file).ifPresent(text -> read(text.lines().toList(), files.shown(file)));
        }
    }

    private void read(List<String> lines, String file) {
        String section = "";
        String last = "";
        int indent = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("\\s;.*", "").strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
                continue;
            }
            int column = lines.get(i).indexOf(line);
            Matcher header = SECTION.matcher(line);
            Matcher setting = SETTING.matcher(line);
            Scalar before = settings.get(last);
            if (before != null && column > indent) {
                settings.put(last, Scalar.text((before.text() + " " + line).strip(), before.origin()));
            } else if (header.matches()) {
                section = header.group(1);
                last = "";
            } else if (setting.matches()) {
                last = section + "." + setting.group(1).toLowerCase(Locale.ROOT);
                indent = column;
                String value = setting.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2");
                settings.put(last, Scalar.text(value, new Origin(file, i + 1, column + 1)));
            }
        }
    }

    /** The defaults for the connection, as variables. A key file is named relative to {@code workspace}. */
    Map<String, Value> variables(Path workspace) {
        Map<String, Value> variables = new LinkedHashMap<>();
        settings.forEach((key, value) -> {
            String name = VARIABLES.get(key);
            String text = value.text();
            if (name == null
                    || text.isEmpty()
                    || (name.equals("ansible_managed")
                            && FILLED_IN.matcher(text).find())) {
                return;
            } else if (key.endsWith("_file") && !text.matches("[~/$].*")) {
                Path file = workspace.relativize(folder.resolve(text).normalize());
                variables.put(name, Scalar.text(file.toString(), value.origin()));
            } else if (key.endsWith("become") || key.endsWith("checking")) {
                variables.put(name, new Scalar(Scalar.Type.BOOLEAN, String.valueOf(isTrue(text)), value.origin()));
            } else if (text.matches("[1-9][0-9]{0,8}|0")) {
                variables.put(name, new Scalar(Scalar.Type.INTEGER, text, value.origin()));
            } else {
                variables.put(name, Scalar.text(text.replaceFirst("^\\$HOME/", "~/"), value.origin()));
            }
        });
        return variables;
    }

    private static boolean isTrue(String text) {
        return text.toLowerCase(Locale.ROOT).matches("y|yes|on|1|t|true");
    }

    /** The folder that {@code playbook_dir} names, if it exists. */
    Optional<Path> playbooks() {
        return list("defaults.playbook_dir")
                .map(name -> folder.resolve(name).normalize())
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** The folders of a setting such as {@code roles_path}. Its variable in the environment outranks it. */
    List<Path> searchPath(String key, String usual, Map<String, String> environment) {
        String own =
                list("defaults." + key, "defaults." + key + "s").findFirst().orElse(usual);
        String home = Matcher.quoteReplacement(environment.getOrDefault("HOME", "~"));
        return Stream.of(environment
                        .getOrDefault("ANSIBLE_" + key.toUpperCase(Locale.ROOT), own)
                        .split(":"))
                .map(name -> name.strip().replaceFirst("^\\$\\{?PWD}?", ".").replaceFirst("^(~|\\$\\{?HOME}?)", home))
                .map(name -> folder.resolve(name).normalize())
                .toList();
    }

    /** Whether a file in an inventory folder is ignored because of its name. */
    boolean ignores(String name) {
        return list("defaults.inventory_ignore_extensions", "inventory.ignore_extensions")
                        .anyMatch(name::endsWith)
                || list("defaults.inventory_ignore_patterns", "inventory.ignore_patterns")
                        .anyMatch(pattern -> finds(pattern, name));
    }

    private static boolean finds(String pattern, String name) {
        try {
            return Pattern.compile(pattern).matcher(name).find();
        } catch (PatternSyntaxException e) {
            return name.contains(pattern); // only Python reads this pattern
        }
    }

    /** Puts {@code above} into {@code variables}. With {@code hash_behaviour = merge}, mappings are merged. */
    void override(Map<String, Value> variables, Map<String, Value> above) {
        boolean merges = mergesMappings();
        above.forEach((name, value) -> variables.merge(name, value, (low, high) -> merges ? merged(low, high) : high));
    }

    boolean mergesMappings() {
        return list("defaults.hash_behaviour").anyMatch("merge"::equals);
    }

    private static Value merged(Value below, Value above) {
        if (!(below instanceof Mapping lower) || !(above instanceof Mapping higher)) {
            return above;
        }
        ArrayEntries.Builder<Value> entries = ArrayEntries.Builder.startingWith(
                lower.entries(), higher.entries().size());
        for (int i = 0; i < higher.entries().size(); i++) {
            String key = higher.entries().key(i);
            Value value = higher.entries().value(i);
            int position = lower.entries().indexOf(key);
            if (position < 0) {
                entries.add(key, higher.entries().keyOrigin(i), value);
            } else {
                entries.set(position, merged(lower.entries().value(position), value));
            }
        }
        return new Mapping(entries.build(), above.origin());
    }

    /** Passes on the settings that the import of {@code inventory} does not follow. */
    void notFollowed(Path inventory, BiConsumer<Origin, KeyPath> note) {
        settings.forEach((key, value) -> {
            boolean otherInventory = key.equals("defaults.inventory")
                    && list(key)
                            .anyMatch(name -> !folder.resolve(name).normalize().startsWith(inventory));
            if (otherInventory
                    || (key.equals("defaults.ansible_managed")
                            && FILLED_IN.matcher(value.text()).find())
                    || (NOT_FOLLOWED.matcher(key).matches() && !value.text().matches("(?i)|false|no|0"))) {
                note.accept(value.origin(), KeyPath.of(key.split("\\.", 2)));
            }
        });
    }

    private Stream<String> list(String... keys) {
        return Stream.of(keys)
                .flatMap(key -> Stream.ofNullable(settings.get(key)))
                .flatMap(value -> Stream.of(value.text().split(",")))
                .map(String::strip)
                .filter(item -> !item.isEmpty());
    }
}
