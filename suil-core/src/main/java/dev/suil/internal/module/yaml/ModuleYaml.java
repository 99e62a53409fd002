package dev.suil.internal.module.yaml;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.Notifications;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.HandlerTiming;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@code module.yaml}, with its strings compiled.
 *
 * @param facts the facts that it asks the host for
 * @param vars its variables; each can use those before it
 * @param items the resources, in order
 * @param handlers the module's own handlers, by name
 * @param timing when its handlers run
 * @param supports the systems that it is made for
 * @param templateKeys a mistake for each key that looks like a template
 * @param saysJinja whether it has {@code templates: jinja}, without which format 2 used another language
 */
record ModuleYaml(
        List<NamedFact> facts,
        List<ModuleVariable> vars,
        List<YamlItem> items,
        Map<String, Handler> handlers,
        HandlerTiming timing,
        Supports supports,
        List<Mistake> templateKeys,
        boolean saysJinja) {

    static final String FILE = ModuleFolder.YAML;

    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%][-\\s(]*([A-Za-z_]\\w*).*[}%]}");

    ModuleYaml {
        facts = List.copyOf(facts);
        vars = List.copyOf(vars);
        items = List.copyOf(items);
        handlers = Collections.unmodifiableMap(new LinkedHashMap<>(handlers));
    }

    /**
     * A handler that the module defines.
     *
     * @param as the user that it runs as; null for root
     * @param environment its environment variables; null for none
     * @param stdin its standard input; null for none
     * @param chdir the folder that it runs in; null for /
     * @param rollBack whether its failure makes suil roll back; null if its name decides
     * @param when the condition; null if unconditional
     */
    record Handler(
            Texts command,
            @Nullable Texts as,
            @Nullable Texts environment,
            @Nullable Texts stdin,
            @Nullable Texts chdir,
            @Nullable Boolean rollBack,
            @Nullable Expression when) {

        /** Its condition, as that of an item. */
        YamlItem.Common condition() {
            return new YamlItem.Common(null, when, null, null, null);
        }
    }

    /**
     * Reads the file. If there are problems, it returns everything that could be read.
     *
     * @param types the resource types by name
     * @param complete whether {@code types} is complete; if not, items of unknown types are left out
     */
    static ModuleYaml read(
            byte[] bytes,
            ModuleFolder folder,
            Templates templates,
            Map<String, TypeRecord> types,
            boolean complete,
            Problems problems) {
        ReadFile read = YamlReader.readPlain(bytes, folder.place(FILE).file());
        problems.addAll(read.problems());
        Written root = read.root();
        if (!(root instanceof Mapping mapping)) {
            if (root instanceof Value value) {
                problems.add(
                        ItemProblem.at(value.origin(), Messages.text("ModuleYaml.expectedMapping", Kinds.one(value)))
                                .withHint(Messages.text("ModuleYaml.startWithResources")));
            }
            return new ModuleYaml(
                    List.of(), List.of(), List.of(), Map.of(), HandlerTiming.USUAL, Supports.ALL, List.of(), false);
        }
        unknownKeys(mapping.entries(), problems);
        Value dialect = mapping.entries().get("templates");
        if (dialect != null && !(dialect instanceof Scalar name && name.text().equals("jinja"))) {
            problems.add(ItemProblem.at(
                            dialect.origin(), KeyPath.of("templates"), Messages.text("ModuleYaml.invalidTemplates"))
                    .withHint(Messages.text("ModuleYaml.templatesHint")));
        }
        FieldReader fields = new FieldReader(templates, problems);
        Map<String, Handler> handlers = handlers(mapping.entries(), fields, problems);
        Notifications notifications = new Notifications(handlers.keySet());
        ItemReader items = new ItemReader(types, complete, fields, notifications, problems);
        DefinitionReader definitions = new DefinitionReader(templates, fields, problems);
        return new ModuleYaml(
                definitions.facts(mapping.entries().get("facts")),
                definitions.vars(mapping.entries().get("vars")),
                items.read(mapping.entries().get(ModuleKeys.ITEMS)),
                handlers,
                new HandlerTiming(
                        definitions.isOn(mapping.entries(), "defer_handlers", KeyPath.ROOT),
                        "",
                        order(mapping.entries().get("handler_order"), problems)),
                new SupportsReader(problems).read(mapping.entries().get("supports")),
                templateKeys(mapping).toList(),
                dialect != null);
    }

    private static Stream<Mistake> templateKeys(Value value) {
        if (value instanceof Sequence list) {
            return list.items().stream().flatMap(ModuleYaml::templateKeys);
        }
        Entries<Value> entries = value instanceof Mapping mapping ? mapping.entries() : Entries.empty();
        List<Mistake> found = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Matcher template = TEMPLATE.matcher(entries.key(i));
            if (template.find()) {
                Problem problem = Problem.of(
                                ProblemCode.MODULE_TEMPLATE,
                                entries.keyOrigin(i),
                                Messages.text("ModuleYaml.templateKey", entries.key(i)))
                        .withHint(Messages.text("ModuleYaml.templateKeyHint"));
                found.add(Mistake.of(problem, true, template.group(1)));
            }
            templateKeys(entries.value(i)).forEach(found::add);
        }
        return found.stream();
    }

    /** Describes the file if it is empty, or else a {@code resources:} without a value, unless it was so before. */
    static Optional<String> emptyPart(ModuleFolder folder, EarlierFiles earlier) {
        try {
            Origin place = folder.place(FILE);
            ReadFile file = YamlReader.readPlain(folder.read(".", FILE).orElse(new byte[0]), place.file());
            if (file.blank()) {
                return Optional.of(Messages.text("LikelyMistakes.empty", place))
                        .filter(any -> !earlier.had(
                                place.file(),
                                old -> old.root() instanceof Mapping was
                                        && was.entries().size() == 0));
            }
            List<String> parts = emptyParts(file.root());
            return parts.stream()
                    .findFirst()
                    .filter(any -> !earlier.had(
                            place.file(), old -> emptyParts(old.root()).size() >= parts.size()));
        } catch (IOException e) {
            return Optional.empty(); // loading the module reports it
        }
    }

    private static List<String> emptyParts(@Nullable Written group) {
        Entries<Value> entries = group instanceof Mapping mapping ? mapping.entries() : Entries.empty();
        Value items = entries.get(ModuleKeys.ITEMS);
        if (items instanceof Sequence list) {
            return list.items().stream()
                    .flatMap(item -> emptyParts(item).stream())
                    .toList();
        }
        return items == null
                ? List.of()
                : List.of(Messages.text(
                        "LikelyMistakes.noValue",
                        entries.keyOrigin(entries.indexOf(ModuleKeys.ITEMS)),
                        ModuleKeys.ITEMS));
    }

    private static void unknownKeys(Entries<Value> entries, Problems problems) {
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            if (!ModuleKeys.FILE.contains(key)) {
                problems.add(ItemProblem.at(
                                entries.keyOrigin(i), KeyPath.of(key), Messages.text("ModulesFile.unknownKey", key))
                        .withHint(AnsibleTasks.topKey(key)));
            }
        }
    }

    private static Map<String, Handler> handlers(Entries<Value> entries, FieldReader fields, Problems problems) {
        Map<String, Handler> handlers = new LinkedHashMap<>();
        Value value = entries.get("handlers");
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                String name = mapping.entries().key(i);
                Handler handler = handler(name, mapping.entries().value(i), fields, problems);
                if (handler != null) {
                    handlers.put(name, handler);
                }
            }
        } else if (value != null && !isNull(value)) {
            problems.add(ItemProblem.at(
                            value.origin(),
                            KeyPath.of("handlers"),
                            Messages.text("ModuleYaml.invalidHandlers", Kinds.one(value)))
                    .withHint(Messages.text("ModuleYaml.handlerForm")));
        }
        return handlers;
    }

    private static List<String> order(@Nullable Value value, Problems problems) {
        if (value instanceof Sequence list && list.items().stream().allMatch(Scalar.class::isInstance)) {
            return list.items().stream().map(name -> ((Scalar) name).text()).toList();
        } else if (value != null && !isNull(value)) {
            problems.add(ItemProblem.at(
                    value.origin(), KeyPath.of("handler_order"), Messages.text("ModuleYaml.invalidOrder")));
        }
        return List.of();
    }

    private static @Nullable Handler handler(String name, Value value, FieldReader fields, Problems problems) {
        KeyPath path = KeyPath.of("handlers", name);
        if (!(value instanceof Mapping mapping) || !mapping.entries().has("command")) {
            problems.add(ItemProblem.at(value.origin(), path, Messages.text("ModuleYaml.handlerNeedsCommand"))
                    .withHint(Messages.text("ModuleYaml.commandHint")));
            return null;
        }
        Entries<Value> entries = mapping.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (!ModuleKeys.HANDLER.contains(entries.key(i))) {
                problems.add(ItemProblem.at(
                                entries.keyOrigin(i),
                                path.child(entries.key(i)),
                                Messages.text("ModuleYaml.unknownHandlerKey", entries.key(i)))
                        .withHint(Suggest.hint(entries.key(i), ModuleKeys.HANDLER)));
            }
        }
        Texts command = fields.texts(entries, "command", path).orElse(null);
        return command == null
                ? null
                : new Handler(
                        command,
                        fields.texts(entries, "as", path).orElse(null),
                        fields.variables(entries, "environment", path).orElse(null),
                        fields.texts(entries, "stdin", path).orElse(null),
                        fields.texts(entries, "chdir", path).orElse(null),
                        rollBack(entries.get("go_back"), path, problems),
                        fields.when(entries, path).orElse(null));
    }

    private static @Nullable Boolean rollBack(@Nullable Value value, KeyPath path, Problems problems) {
        Boolean rollBack = value instanceof Scalar scalar ? Truth.ofWord(scalar.text()) : null;
        if (value != null && rollBack == null) {
            problems.add(ItemProblem.at(value.origin(), path, Messages.text("ModuleYaml.invalidGoBack")));
        }
        return rollBack;
    }

    /** Its own variables, and those of its groups. */
    Stream<ModuleVariable> allVars() {
        return Stream.concat(vars.stream(), YamlItem.variables(items));
    }

    /** The gaps that an import has left. */
    List<ModuleWarnings.Gap> gaps() {
        List<ModuleWarnings.Gap> gaps = new ArrayList<>();
        YamlItem.all(items).forEach(item -> {
            if (item instanceof YamlItem.Typed typed
                    && typed.type().name().equals("assert")
                    && literal(typed.names()).startsWith(ModuleKeys.GAP)) {
                gaps.add(new ModuleWarnings.Gap(
                        literal(typed.names()), literal(typed.fields().get("message")), typed.place()));
            }
        });
        return gaps;
    }

    /** The value of a single string that uses no variable; empty for anything else. */
    private static String literal(@Nullable Texts texts) {
        if (texts == null
                || texts.parts().size() != 1
                || !texts.parts().get(0).names().isEmpty()) {
            return "";
        }
        try {
            return texts.parts()
                    .get(0)
                    .render(Variables.of(new VariableNames(Map.of()), reveal -> Map.of(), Secret::digest));
        } catch (TemplateException e) {
            return ""; // each node that declares the item reports it
        }
    }

    static boolean isNull(Value value) {
        return value instanceof Scalar scalar && scalar.isNull();
    }

    /** Reads the {@code facts} and {@code vars} sections of a {@code module.yaml}, which define names for its items. */
    record DefinitionReader(Templates templates, FieldReader fields, Problems problems) {

        private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
        private static final String OUTPUT = "output";

        /** Reads one definition. */
        private interface Reader<T> {
            Optional<T> read(String name, Value value, KeyPath path);
        }

        List<ModuleVariable> vars(@Nullable Value value) {
            return all(value, "vars", (name, one, path) -> {
                if (ModuleScope.RESERVED.contains(name)) {
                    bad(
                            one,
                            path,
                            Messages.text("ModuleYaml.reservedName", name),
                            Messages.text("ModuleYaml.chooseAnotherName"));
                    return Optional.empty();
                }
                try {
                    return Optional.of(ModuleVariable.of(name, one, templates));
                } catch (TemplateException e) {
                    problems.add(e.problem().withPath(path));
                    return Optional.empty();
                }
            });
        }

        List<NamedFact> facts(@Nullable Value value) {
            return all(value, "facts", this::fact);
        }

        private <T> List<T> all(@Nullable Value value, String key, Reader<T> reader) {
            List<T> all = new ArrayList<>();
            if (value instanceof Mapping mapping) {
                for (int i = 0; i < mapping.entries().size(); i++) {
                    String name = mapping.entries().key(i);
                    KeyPath path = KeyPath.of(key, name);
                    if (NAME.matcher(name).matches()) {
                        reader.read(name, mapping.entries().value(i), path).ifPresent(all::add);
                    } else {
                        problems.add(ItemProblem.at(
                                mapping.entries().keyOrigin(i), path, Messages.text("ModuleYaml.nameRule")));
                    }
                }
            } else if (value != null && !isNull(value)) {
                bad(value, KeyPath.of(key), Messages.text("ModuleYaml.expectedNames", key, Kinds.one(value)), null);
            }
            return all;
        }

        private Optional<NamedFact> fact(String name, Value value, KeyPath path) {
            List<String> kinds = Arrays.stream(NamedFact.Kind.values())
                    .map(NamedFact.Kind::key)
                    .toList();
            @Nullable Entries<Value> entries = value instanceof Mapping mapping ? mapping.entries() : null;
            List<NamedFact.Kind> asked = entries == null
                    ? List.of()
                    : Arrays.stream(NamedFact.Kind.values())
                            .filter(kind -> entries.has(kind.key()))
                            .toList();
            if (entries == null || asked.size() != 1) {
                bad(
                        value,
                        path,
                        Messages.text("ModuleYaml.missingFactKind", String.join(", ", kinds)),
                        Messages.text("ModuleYaml.factHint", name));
                return Optional.empty();
            }
            NamedFact.Kind kind = asked.get(0);
            List<String> known = kind == NamedFact.Kind.COMMAND
                    ? List.of(kind.key(), OUTPUT, "required", "secret")
                    : List.of(kind.key(), "required");
            for (int i = 0; i < entries.size(); i++) {
                if (!known.contains(entries.key(i))) {
                    problems.add(ItemProblem.at(
                                    entries.keyOrigin(i),
                                    path.child(entries.key(i)),
                                    Messages.text("ModulesFile.unknownKey", entries.key(i)))
                            .withHint(Suggest.hint(entries.key(i), known)));
                }
            }
            @Nullable
            Expression users = kind == NamedFact.Kind.USERS
                    ? fields.expression(entries, kind.key(), path).orElse(null)
                    : null;
            @Nullable
            Texts about = kind == NamedFact.Kind.USERS
                    ? null
                    : fields.texts(entries, kind.key(), path).orElse(null);
            NamedFact.Output output = output(entries, path);
            boolean secret = isOn(entries, "secret", path);
            if (secret && output != NamedFact.Output.TEXT) {
                bad(
                        value,
                        path,
                        Messages.text("ModuleYaml.secretOutput"),
                        Messages.text("ModuleYaml.secretOutputHint"));
            }
            return users == null && about == null
                    ? Optional.empty()
                    : Optional.of(new NamedFact(
                            name, kind, about, output, users, isOn(entries, "required", path), secret, value.origin()));
        }

        boolean isOn(Entries<Value> entries, String key, KeyPath path) {
            @Nullable Value value = entries.get(key);
            return value != null
                    && Boolean.TRUE.equals(Binder.ofFields(false, problems)
                            .value(value, boolean.class, path.child(key), value.origin()));
        }

        private NamedFact.Output output(Entries<Value> entries, KeyPath path) {
            @Nullable Value value = entries.get(OUTPUT);
            if (value == null) {
                return NamedFact.Output.TEXT;
            }
            for (NamedFact.Output output : NamedFact.Output.values()) {
                if (value instanceof Scalar scalar && scalar.text().equals(output.key())) {
                    return output;
                }
            }
            bad(
                    value,
                    path.child(OUTPUT),
                    Messages.text("ModuleYaml.invalidOutput", String.join(", ", ModuleKeys.OUTPUTS)),
                    null);
            return NamedFact.Output.TEXT;
        }

        private void bad(Value value, KeyPath path, String message, @Nullable String hint) {
            problems.add(ItemProblem.at(value.origin(), path, message).withHint(hint));
        }
    }
}
