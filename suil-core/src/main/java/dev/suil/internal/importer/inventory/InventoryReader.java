package dev.suil.internal.importer.inventory;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads inventory sources: an INI or YAML file, or a folder of such files. */
final class InventoryReader {

    /** The files that Ansible ignores in a folder by default. Older versions also ignore {@code .ini}. */
    private static final Pattern IGNORED = Pattern.compile(".*\\.(swp|bak|txt|orig|cfg)|vars_plugins");

    private static final Pattern YAML = Pattern.compile(".*\\.(ya?ml|json)");
    private static final Pattern LOOKS_LIKE_YAML = Pattern.compile("---.*|\\{.*|[\\w.-]+:\\s*(#.*)?");
    private static final String HOW_TO_EXPORT = Messages.text("InventoryReader.exportHint");

    private final Inventory inventory = new Inventory();
    private final SourceFiles files;

    private final Predicate<String> ignored;
    private final List<Origin> skipped = new ArrayList<>();

    private InventoryReader(SourceFiles files, Predicate<String> ignored) {
        this.files = files;
        this.ignored = ignored;
    }

    /** @param passedOver receives the files in a folder that are not read */
    static Inventory read(Path path, SourceFiles files, AnsibleSettings configuration, Consumer<Origin> passedOver) {
        InventoryReader reader = new InventoryReader(files, configuration::ignores);
        reader.add(path);
        if (reader.inventory.hosts().isEmpty() && files.problems().isEmpty()) {
            // The user names the file to Ansible, and its folder to suil.
            reader = new InventoryReader(files, name -> false);
            reader.add(path);
        }
        reader.skipped.forEach(passedOver);
        reader.inventory.complete();
        return reader.inventory;
    }

    /** The files and folders in {@code folder} that are read as inventories. */
    static List<Path> sources(Path folder, SourceFiles files, AnsibleSettings configuration) {
        return new InventoryReader(files, configuration::ignores).sources(folder);
    }

    private List<Path> sources(Path folder) {
        List<Path> sources = new ArrayList<>();
        for (Path entry : files.list(folder)) {
            String name = SourceFiles.name(entry);
            if (name.equals(VariableFiles.GROUPS)
                    || name.equals(VariableFiles.HOSTS)
                    || SourceFiles.isDocument(entry)) {
                continue;
            }
            if (IGNORED.matcher(name).matches() || ignored.test(name)) {
                skipped.add(Origin.file(files.shown(entry)));
            } else {
                sources.add(entry);
            }
        }
        return sources;
    }

    private void add(Path path) {
        if (Files.isDirectory(path)) {
            sources(path).forEach(this::add);
        } else {
            files.inventoryText(path).ifPresent(text -> add(path, text));
        }
    }

    private void add(Path path, String text) {
        String name = SourceFiles.name(path);
        String shown = files.shown(path);
        if (text.startsWith("#!") && Files.isExecutable(path) || name.endsWith(".toml")) {
            files.problems().add(dynamic(shown, Messages.text("InventoryReader.unsupported")));
        } else if (YAML.matcher(name).matches()
                || Vault.isEncrypted(text)
                || !name.contains(".") && looksLikeYaml(text)) {
            Mapping root = files.mapping(path);
            if (root.entries().has("plugin") || root.entries().has("_meta")) {
                files.problems().add(dynamic(shown, Messages.text("InventoryReader.plugin")));
            } else {
                YamlSource.read(root, inventory, files.problems());
            }
        } else {
            IniSource.read(text, shown, inventory, files.problems());
        }
    }

    private static boolean looksLikeYaml(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .findFirst()
                .filter(line -> LOOKS_LIKE_YAML.matcher(line).matches())
                .isPresent();
    }

    private static Problem dynamic(String file, String message) {
        return IniSource.bad(Origin.file(file), message).withHint(HOW_TO_EXPORT);
    }
}
