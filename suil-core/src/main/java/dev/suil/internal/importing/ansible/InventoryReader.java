package dev.suil.internal.importing.ansible;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.text.Messages;
import dev.suil.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads inventory sources: an INI or YAML file, or a folder of such files. */
final class InventoryReader {

    /** The file suffixes that Ansible ignores in a folder. */
    private static final Pattern IGNORED =
            Pattern.compile(".*(\\.(pyc|pyo|swp|bak|rpm|md|txt|rst|orig|ini|cfg|retry)|~)");

    private static final Pattern YAML = Pattern.compile(".*\\.(ya?ml|json)");
    private static final Pattern LOOKS_LIKE_YAML = Pattern.compile("---.*|\\{.*|[\\w.-]+:\\s*(#.*)?");
    private static final String HOW_TO_EXPORT = Messages.text("InventoryReader.exportHint");

    private final Inventory inventory = new Inventory();
    private final SourceFiles files;

    private InventoryReader(SourceFiles files) {
        this.files = files;
    }

    static Inventory read(Path path, SourceFiles files) {
        InventoryReader reader = new InventoryReader(files);
        reader.add(path);
        reader.inventory.complete();
        return reader.inventory;
    }

    private void add(Path path) {
        if (Files.isDirectory(path)) {
            files.list(path).stream()
                    .filter(entry -> !IGNORED.matcher(SourceFiles.name(entry)).matches())
                    .filter(entry ->
                            !List.of(VariableFiles.GROUPS, VariableFiles.HOSTS).contains(SourceFiles.name(entry)))
                    .forEach(this::add);
        } else {
            files.text(path).ifPresent(text -> add(path, text));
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
