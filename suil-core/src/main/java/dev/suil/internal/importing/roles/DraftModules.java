package dev.suil.internal.importing.roles;

import dev.suil.ImportedModule;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Names and writes the modules of one draft. Uses of a role share a module if their text is the same. */
final class DraftModules {

    private static final String FOLDER = "modules/";

    private final List<DraftModule> all;
    private final Map<DraftModule, String> names = new HashMap<>();
    private final Map<String, ModuleText> texts = new LinkedHashMap<>();
    private final Map<String, DraftModule> firstUses = new LinkedHashMap<>();

    DraftModules(List<DraftModule> all) {
        this.all = all;
        all.forEach(this::name);
    }

    private String name(DraftModule module) {
        String known = names.get(module);
        if (known != null) {
            return known;
        }
        DraftModule later = module.handlersAfter;
        ModuleText text = new ModuleText(module, later == null ? "" : name(later) + "/");
        String wanted = module.name.replaceAll("[^A-Za-z0-9_-]+", "-").replaceAll("^-+|-+$", "");
        String base = Names.isModule(wanted) && !wanted.equals("vars") ? wanted : wanted + "_role";
        for (int number = 1; ; number++) {
            String name = number == 1 ? base : base + "-" + number;
            DraftModule first = firstUses.computeIfAbsent(name, any -> module);
            if (texts.computeIfAbsent(name, any -> text).text().equals(text.text())
                    && first.defaults.equals(module.defaults)
                    && module.files.entrySet().stream()
                            .allMatch(file ->
                                    file.getValue().equals(first.files.getOrDefault(file.getKey(), file.getValue())))) {
                first.files.putAll(module.files);
                names.put(module, name);
                return name;
            }
        }
    }

    Map<String, Bytes> files() {
        Map<String, Bytes> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(FOLDER + name + "/module.yaml", Bytes.of(text.text())));
        firstUses.forEach((name, module) -> {
            module.files.forEach(
                    (path, file) -> files.put(FOLDER + name + "/" + path, module.play.draft.files.bytes(file)));
            Set<String> required = new LinkedHashSet<>(required(module));
            all.stream().filter(use -> name(use).equals(name)).forEach(use -> required.retainAll(required(use)));
            if (!required.isEmpty()) {
                files.put(FOLDER + name + "/requires.yaml", Bytes.of(YamlWriter.write(List.copyOf(required))));
            }
        });
        return files;
    }

    private List<String> required(DraftModule module) {
        return module.requires.stream().map(this::name).toList();
    }

    Map<String, Map<String, Value>> defaults(SharedVariables shared) {
        Map<String, Map<String, Value>> defaults = new LinkedHashMap<>();
        firstUses.forEach((name, module) -> defaults.put(name, shared.values(module.defaults)));
        return defaults;
    }

    Map<String, List<String>> byHost() {
        Map<String, List<String>> modules = new HashMap<>();
        all.forEach(module -> module.play.names.forEach(
                host -> modules.computeIfAbsent(host, any -> new ArrayList<>()).add(name(module))));
        modules.replaceAll((host, own) -> own.stream().distinct().toList());
        return modules;
    }

    List<ImportedModule> report() {
        List<ImportedModule> report = new ArrayList<>();
        texts.forEach((name, text) -> report.add(new ImportedModule(
                name,
                Objects.requireNonNull(firstUses.get(name)).tasks.size(),
                text.gaps(FOLDER + name + "/module.yaml"))));
        List<String> order = all.stream().map(this::name).toList();
        report.sort(Comparator.comparingInt(module -> order.indexOf(module.name())));
        return report;
    }

    /** The items at the place of an error. One in a template has its item as the second place. */
    List<DraftItem> causes(Problem error) {
        List<DraftItem> first = at(error.place());
        return first.isEmpty() ? at(error.other()) : first;
    }

    private List<DraftItem> at(@Nullable Origin place) {
        String[] parts = place == null ? new String[0] : place.file().split("/", 3);
        ModuleText text = parts.length == 3 && parts[2].equals("module.yaml") ? texts.get(parts[1]) : null;
        return text == null || place == null ? List.of() : text.at(place.line());
    }

    /** The error, with the template or the other task that it is about. */
    String reason(Problem error, DraftItem item) {
        String other = at(error.place()).isEmpty()
                ? String.valueOf(error.place())
                : at(error.other()).stream()
                        .map(one -> one.task.place())
                        .filter(place -> !place.equals(item.task.place()))
                        .map(place -> place.file() + ":" + place.line())
                        .findFirst()
                        .orElse("");
        return CompiledTexts.reason(error.withMessage(
                Messages.text("DraftModules.refused", error.message()) + (other.isEmpty() ? "" : " (" + other + ")")));
    }
}
