package dev.suil.internal.module.yaml;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.UnknownResource;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.OpenLists;
import dev.suil.internal.template.RecordedReads;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Unknown;
import dev.suil.internal.template.Variables;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.UnknownField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares items without a host. It records what each one reads, and keeps what is known of one with unknown values. */
final class OfflineItems {
    private final OfflineHost host;
    private final RecordedReads reads;

    OfflineItems(OfflineHost host) {
        this.host = host;
        this.reads = host.reads();
    }

    /** Lets a type build the resources of an item. */
    interface Binding {
        List<DeclaredResource> bind(Value names, Map<String, Value> fields, Problems problems);
    }

    /** The problems of what a host may skip, without those that its values can be the reason for. */
    List<Problem> certain(List<Problem> found, YamlItem item) {
        boolean literal = item instanceof YamlItem.Typed typed
                && !typed.fields().containsKey("template")
                && Stream.concat(Stream.of(typed.names()), typed.fields().values().stream())
                        .flatMap(texts -> texts.parts().stream())
                        .allMatch(Text.Literal.class::isInstance);
        if (!found.isEmpty()) {
            reads.giveUp();
        }
        return found.stream()
                .filter(problem -> literal || problem.code() == ProblemCode.WORKSPACE_INCOMPLETE)
                .toList();
    }

    /** @param settings its own fields and options, with those of its groups */
    record Item(
            YamlItem.Typed typed,
            Rounds.Round round,
            YamlResources.Inherited settings,
            ModuleContent content,
            Binding binding) {}

    /** The known names of a list are declared apart from the unknown ones. */
    List<DeclaredResource> declare(Item item, Value names, Problems problems) {
        List<Value> parts = List.of(names);
        if (Unknown.is(text(names))
                && names instanceof Sequence list
                && !item.typed().type().name().equals("command")) {
            parts = list.items();
        }
        List<DeclaredResource> all = new ArrayList<>();
        for (Value part : parts) {
            Map<String, String> texts = new LinkedHashMap<>();
            item.settings().as().ifPresent(user -> texts.put("as", user));
            List<DeclaredResource> resources = bind(item, part, texts, problems);
            boolean named = !Unknown.is(text(part));
            if (!named) {
                texts.put(item.typed().type().name(), text(part));
            }
            if (texts.values().stream().anyMatch(Unknown::is)) {
                resources = resources.stream()
                        .map(one -> one.withFields(withUnknown(one.fields(), texts)))
                        .toList();
                named &= resources.stream()
                        .noneMatch(one -> one.resource() instanceof UnknownResource unbuilt
                                ? !unbuilt.named()
                                : one.resource().id().name().contains("<")
                                        && !text(part).contains("<"));
            }
            texts.putIfAbsent(item.typed().type().name(), text(part));
            texts.put("notify", String.join(", ", item.settings().notifies()));
            texts.put("optional", String.valueOf(item.settings().optional()));
            host.traces()
                    .add(new OfflineHost.Trace(
                            resources, null, item.round().reads(), item.round().guard(), texts, named));
            all.addAll(resources);
        }
        return all;
    }

    private Map<String, Object> withUnknown(Map<String, Object> fields, Map<String, String> texts) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        texts.forEach((name, text) -> {
            if (Unknown.is(text) && !name.equals("title")) {
                all.put(name, new UnknownField(Unknown.shown(text), host.reason(reads.current())));
            }
        });
        return all;
    }

    /**
     * The operation of a handler.
     *
     * @param fields the fields of all handlers, to which {@code build} adds
     */
    Optional<Operation> handler(
            String name,
            ModuleYaml.Handler handler,
            Variables variables,
            Map<String, Map<String, Object>> fields,
            Function<ModuleYaml.Handler, Optional<Operation>> build) {
        return reads.into(new HashSet<>(), () -> {
            Map<String, String> texts = new LinkedHashMap<>();
            BiFunction<String, @Nullable Texts, Optional<Texts>> known = (field, written) -> {
                Optional.ofNullable(written)
                        .flatMap(given -> given.render(variables, new Problems()))
                        .ifPresent(text -> texts.put(field, String.join(", ", text.texts())));
                return Optional.ofNullable(written).filter(given -> !Unknown.is(texts.get(field)));
            };
            Optional<Operation> operation = build.apply(new ModuleYaml.Handler(
                    known.apply("command", handler.command()).orElse(handler.command()),
                    known.apply("as", handler.as()).orElse(null),
                    known.apply("environment", handler.environment()).orElse(null),
                    known.apply("stdin", handler.stdin()).orElse(null),
                    known.apply("chdir", handler.chdir()).orElse(null),
                    handler.rollBack(),
                    handler.when()));
            Optional.ofNullable(handler.when())
                    .map(when -> when.truth(variables))
                    .filter(Unknown::is)
                    .ifPresent(unknown -> texts.put("when", unknown.toString()));
            fields.computeIfPresent(name, (same, own) -> withUnknown(own, texts));
            texts.put("go_back", String.valueOf(handler.rollBack()));
            host.traces().add(new OfflineHost.Trace(List.of(), name, reads.current(), "", texts, true));
            return operation;
        });
    }

    /** @param texts receives the fields, with their {@link Unknown} parts */
    private List<DeclaredResource> bind(Item whole, Value names, Map<String, String> texts, Problems problems) {
        YamlItem.Typed item = whole.typed();
        Map<String, Value> fields = whole.settings().fields();
        Map<String, Value> shown = new LinkedHashMap<>();
        Map<String, Value> known = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            texts.put(name, text(value));
            shown.put(name, shown(value));
            if (!reads.isUnknown(texts.get(name))) {
                known.put(name, value);
            }
        });
        boolean named = !reads.isUnknown(text(names));
        Problems found = new Problems();
        List<DeclaredResource> resources = attempt(item, () -> whole.binding().bind(shown(names), shown, found));
        String content = reads.takeRendered();
        if (content != null) {
            texts.put("content", content);
        }
        if (content == null
                && known.containsKey("source")
                && resources != null
                && resources.size() == 1
                && known.size() < fields.size()
                && resources.get(0).fields().get("content") instanceof Bytes bytes) {
            texts.put("content", bytes.sha256());
        }
        if (resources != null && found.isEmpty()) {
            return resources;
        }
        // The known items beside a gap are checked as if it were empty.
        Map<String, Value> closed = new LinkedHashMap<>(fields);
        closed.replaceAll((name, value) -> withoutGaps(value));
        if (named
                && isBuiltIn(item)
                && content == null
                && known.size() < fields.size()
                && closed.values().stream().noneMatch(value -> Unknown.is(text(value)))) {
            return whole.binding().bind(names, closed, problems);
        }
        // A file takes any content, so an unknown one is never the reason.
        boolean sure = named
                && (item.type().name().equals("file")
                        ? fields.keySet().stream().allMatch(name -> known.containsKey(name) || name.equals("content"))
                        : known.size() == fields.size() && !Unknown.is(content));

        if (sure && resources != null) {
            found.list().forEach(problems::add);
            return List.of();
        }
        found.list().stream()
                .filter(problem -> isAbout(problem, known.keySet()))
                .forEach(problems::add);
        // Without its unknown fields, the type can still name the resource and state its risks.
        boolean readsUnknown = Unknown.is(texts.get("template")) || Unknown.is(texts.get("source"));
        List<DeclaredResource> partial =
                named && !readsUnknown && isBuiltIn(item) ? quietly(whole, names, known, texts) : List.of();
        if (!partial.isEmpty()) {
            return partial;
        }
        Map<String, Object> values = item.type().knownFields(known, KeyPath.ROOT, new Problems());
        ItemOptions.keys(item.type()).stream()
                .filter(key -> known.containsKey(key) && !key.equals("title"))
                .forEach(key -> values.put(key, texts.getOrDefault(key, "")));
        whole.settings().as().ifPresent(user -> values.put("as", user));
        content(whole, texts, problems).ifPresent(bytes -> values.put("content", bytes));
        List<? extends Written> each = item.type().name().equals("command") ? List.of(names) : Contents.items(names);
        List<DeclaredResource> unbuilt = new ArrayList<>();
        for (Written one : each) {
            String name = Unknown.shown(text(one));
            values.put(item.type().name(), name);
            Optional<ResourceId> id = named && isBuiltIn(item) ? id(whole, (Value) one, known) : Optional.empty();
            unbuilt.add(ItemFields.declare(
                            new UnknownResource(
                                    id.orElse(new ResourceId(item.type().name(), name)), id.isPresent()),
                            whole.settings().notifies().stream()
                                    .map(Unknown::shown)
                                    .toList(),
                            whole.settings().optional(),
                            item.place())
                    .withFields(values));
        }
        return unbuilt;
    }

    private static Value withoutGaps(Value value) {
        List<Value> rest = value instanceof Sequence list
                ? list.items().stream()
                        .filter(item -> !OpenLists.isGap(text(item)))
                        .toList()
                : List.of();
        return rest.isEmpty() ? value : new Sequence(rest, value.origin());
    }

    /** Empty if the type refuses these fields. */
    private List<DeclaredResource> quietly(
            Item item, Value names, Map<String, Value> fields, Map<String, String> texts) {
        Problems found = new Problems();
        List<DeclaredResource> resources = item.binding().bind(names, fields, found);
        Optional.ofNullable(reads.takeRendered()).ifPresent(content -> texts.put("content", content));
        return found.isEmpty() ? resources : List.of();
    }

    /** The id that the type gives an item whose unknown fields are switches or numbers, if they have no part in it. */
    private Optional<ResourceId> id(Item item, Value name, Map<String, Value> known) {
        List<ResourceId> ids = Stream.of("yes", "no", "1", "2")
                .flatMap(word -> {
                    Map<String, Value> fields =
                            new LinkedHashMap<>(item.settings().fields());
                    fields.replaceAll((field, value) -> known.getOrDefault(field, Scalar.text(word, value.origin())));
                    return quietly(item, name, fields, new HashMap<>()).stream()
                            .map(one -> one.resource().id());
                })
                .distinct()
                .toList();
        return ids.size() == 1 ? Optional.of(ids.get(0)) : Optional.empty();
    }

    /** The template or file of an item that its type did not build. */
    private Optional<Bytes> content(Item item, Map<String, String> texts, Problems problems) {
        String template = texts.getOrDefault("template", "");
        String source = texts.getOrDefault("source", "");
        if (Unknown.is(template + source) || !isBuiltIn(item.typed())) {
            reads.giveUp();
            return Optional.empty();
        }
        try {
            if (template.isEmpty()) {
                return source.isEmpty()
                        ? Optional.empty()
                        : Optional.of(item.content().moduleBytes(source));
            }
            Bytes content = Bytes.of(item.content().template(template));
            texts.put("content", Objects.requireNonNull(reads.takeRendered()));
            return Optional.of(content);
        } catch (ResourceType.BadResource e) {
            reads.giveUp(); // a source can also be a folder
            e.problems().stream()
                    .filter(problem -> problem.code() != ProblemCode.MODULE_RESOURCE)
                    .forEach(problem -> problems.add(
                            ModuleContent.placed(problem, item.typed().place())));
            return Optional.empty();
        }
    }

    private static boolean isBuiltIn(YamlItem.Typed item) {
        return item.type().type().getName().startsWith(SuilException.class.getPackageName() + ".internal.types.");
    }

    /** Null if the type has asked for an unknown value. */
    private @Nullable List<DeclaredResource> attempt(YamlItem.Typed item, Supplier<List<DeclaredResource>> bind) {
        Class<?> type = item.type().type();

        if (PreparedType.class.isAssignableFrom(type)) {
            reads.add("");
        }
        try {
            return isBuiltIn(item) ? bind.get() : host.inCode(bind);
        } catch (OfflineHost.UnknownValueException e) {
            return null;
        }
    }

    private static boolean isAbout(Problem problem, Set<String> fields) {
        KeyPath path = problem.path();
        return path != null
                && !path.isRoot()
                && fields.contains(path.segments().get(path.segments().size() - 1));
    }

    static String text(Written value) {
        return value instanceof Scalar scalar
                ? scalar.text()
                : Contents.items(value).stream().map(OfflineItems::text).collect(Collectors.joining(", "));
    }

    private static Value shown(Value value) {
        if (value instanceof Sequence list) {
            return new Sequence(list.items().stream().map(OfflineItems::shown).toList(), list.origin());
        }
        return Unknown.is(text(value)) ? Scalar.text(Unknown.shown(text(value)), value.origin()) : value;
    }
}
