package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names and writes the modules of one draft. All uses of a role are one module, unless a host runs it twice in two ways. */
final class DraftModules {

    private static final String FOLDER = "modules/";

    /** One use for each play and role, in the order of the playbook. */
    private final List<DraftModule> all;

    private final Map<DraftModule, String> names = new HashMap<>();
    private final Map<String, List<DraftModule>> uses = new LinkedHashMap<>();
    private final Map<String, DraftModule> merged = new HashMap<>();
    private final Map<String, ModuleText> texts = new LinkedHashMap<>();

    DraftModules(List<DraftModule> all) {
        this.all = all;
        SecretModes.state(all);
        all.forEach(this::choose);
        all.forEach(ModuleData::inlineAmbiguous);
        uses.forEach((name, own) -> {
            DraftModule module = MergedUses.of(own);
            merged.put(name, module);
            texts.put(name, new ModuleText(module));
        });
    }

    /** A text as a part of a name. */
    static String word(String text) {
        return text.replaceAll("[^A-Za-z0-9_-]+", "-").replaceAll("^-+|-+$", "");
    }

    /** The usual module for a role as a play names it. */
    static String ofRole(String role) {
        return word(role.replaceFirst("^.*/(?=.)|^\\w+\\.\\w+\\.", ""));
    }

    private void choose(DraftModule use) {
        String wanted = word(use.name);
        String base = Names.isModule(wanted) && !wanted.equals(RoleDefaults.VARS) && !wanted.equals(RoleDefaults.PLAYS)
                ? wanted
                : wanted + "_role";
        for (int number = 1; !names.containsKey(use); number++) {
            String name = number == 1 ? base : base + "-" + number;
            PlaybookDraft.Workspace workspace = use.play.draft.workspace;
            if (workspace.hasDefaults(name)
                    && use.description()
                            .filter(line -> !workspace.says(name, line))
                            .isPresent()) {
                continue; // other tasks have this name
            }
            List<DraftModule> known = uses.computeIfAbsent(name, any -> new ArrayList<>());
            if (known.stream().allMatch(other -> fits(other, use))) {
                known.add(use);
                names.put(use, name);
            }
        }
    }

    private static boolean fits(DraftModule one, DraftModule other) {
        boolean apart = one.role != null
                && one.use.inputs().equals(other.use.inputs())
                && Collections.disjoint(one.play.names, other.play.names);
        return Objects.equals(one.role, other.role)
                && one.files.entrySet().stream()
                        .allMatch(file ->
                                file.getValue().equals(other.files.getOrDefault(file.getKey(), file.getValue())))
                && (apart || work(one).equals(work(other)));
    }

    /** What a use does on a host. A second run needs no folder that the first has made. */
    private static List<Object> work(DraftModule use) {
        ModuleData data = new ModuleData("compared", List.of(use), Map.of());
        return List.of(
                use.items.stream()
                        .filter(item -> !item.implied)
                        .map(MergedUses::meaning)
                        .toList(),
                use.handlers.values().stream().map(MergedUses::meaning).toList(),
                use.use.own(),
                data.given(use, Assignment.Giver.PLAY),
                data.given(use, Assignment.Giver.DEPENDENT));
    }

    String name(DraftModule use) {
        return Objects.requireNonNull(names.get(use));
    }

    /** The uses of each module. */
    Map<String, List<DraftModule>> uses() {
        return uses;
    }

    List<DraftModule> all() {
        return all;
    }

    /** The modules that each use of a module depends on. */
    Set<String> required(String name) {
        List<DraftModule> own = uses.getOrDefault(name, List.of());
        Set<String> required =
                own.get(0).requires.stream().map(this::name).collect(Collectors.toCollection(LinkedHashSet::new));
        own.forEach(
                use -> required.retainAll(use.requires.stream().map(this::name).toList()));
        return required;
    }

    /** Its files without its data, by their path in the workspace. */
    Map<String, Bytes> files(String name) {
        DraftModule module = Objects.requireNonNull(merged.get(name));
        Map<String, Bytes> files = new TreeMap<>();
        files.put(FOLDER + name + "/module.yaml", Bytes.of(text(name).text()));
        module.files.forEach(
                (path, file) -> files.put(FOLDER + name + "/" + path, module.play.draft.files.bytes(file)));
        files.put(
                FOLDER + name + "/requires.yaml",
                Bytes.of(YamlWriter.write(Plain.concat(List.of(RoleDefaults.VARS), required(name)))));
        return files;
    }

    ModuleText text(String name) {
        return Objects.requireNonNull(texts.get(name));
    }

    /** Each gap with whether it is blocking. */
    Map<ImportedModule.Gap, Boolean> gaps(String name) {
        return text(name).gaps(FOLDER + name + "/module.yaml");
    }

    ImportedModule report(String name) {
        return new ImportedModule(
                name,
                Objects.requireNonNull(merged.get(name)).tasks.size(),
                List.copyOf(gaps(name).keySet()));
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
        Problem refused = error.withMessage(
                Messages.text("DraftModules.refused", error.message()) + (other.isEmpty() ? "" : " (" + other + ")"));
        return CompiledTexts.reason(
                hasSecretName(item) ? refused.withHint(Messages.text("DraftModules.secretName")) : refused);
    }

    private static boolean hasSecretName(DraftItem item) {
        return !item.type().equals("command")
                && Stream.of(item.type(), "owner", "group", "groups", "user", "key", "keys")
                        .flatMap(field -> Stream.ofNullable(item.fields.get(field)))
                        .flatMap(value -> Samples.texts(value, item.scope).stream())
                        .anyMatch(text -> text.contains(CompiledTexts.SECRET));
    }
}
