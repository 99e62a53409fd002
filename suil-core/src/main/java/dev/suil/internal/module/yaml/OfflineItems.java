package dev.suil.internal.module.yaml;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.UnknownResource;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.value.Unknown;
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
    List<DeclaredResource> declare(Item item, Texts.Rendered names, Problems problems) {
        List<Texts.Rendered> parts = !names.isKnown() && names.list() ? each(item, names) : List.of(names);
        List<DeclaredResource> all = new ArrayList<>();
        for (Texts.Rendered part : parts) {
            Map<String, CharSequence> texts = new LinkedHashMap<>();
            item.settings().as().ifPresent(user -> texts.put("as", user));
            List<DeclaredResource> resources = bind(item, part, texts, problems);
            boolean named = part.isKnown();
            if (!named) {
                texts.put(item.typed().type().name(), part.joined());
            }
            if (texts.values().stream().anyMatch(Unknown.class::isInstance)) {
                resources = resources.stream()
                        .map(one -> one.withFields(withUnknown(one.fields(), texts)))
                        .toList();
                named &= resources.stream()
                        .noneMatch(one -> one.resource() instanceof UnknownResource unbuilt
                                ? !unbuilt.named()
                                : one.resource().id().name().contains("<")
                                        && !part.joined().toString().contains("<"));
            }
            texts.putIfAbsent(item.typed().type().name(), part.joined());
            texts.put("notify", Unknown.join(", ", item.settings().notifies()));
            texts.put("optional", String.valueOf(item.settings().optional()));
            host.traces()
                    .add(new OfflineHost.Trace(
                            resources, null, item.round().reads(), item.round().guard(), texts, named));
            all.addAll(resources);
        }
        return all;
    }

    /** Each name alone. The words of a command belong together. */
    private static List<Texts.Rendered> each(Item item, Texts.Rendered names) {
        return item.typed().type().name().equals("command")
                ? List.of(names)
                : names.parts().stream()
                        .map(name -> new Texts.Rendered(List.of(name), false, names.place()))
                        .toList();
    }

    private Map<String, Object> withUnknown(Map<String, Object> fields, Map<String, CharSequence> texts) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        texts.forEach((name, text) -> {
            if (text instanceof Unknown && !name.equals("title")) {
                all.put(name, new UnknownField(text.toString(), host.reason(reads.current())));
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
            Map<String, CharSequence> texts = new LinkedHashMap<>();
            BiFunction<String, @Nullable Texts, Optional<Texts>> known = (field, written) -> {
                Optional.ofNullable(written)
                        .flatMap(given -> given.render(variables, new Problems()))
                        .ifPresent(text -> texts.put(field, text.joined()));
                return Optional.ofNullable(written).filter(given -> !(texts.get(field) instanceof Unknown));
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
                    .filter(Unknown.class::isInstance)
                    .ifPresent(unknown -> texts.put("when", (Unknown) unknown));
            fields.computeIfPresent(name, (same, own) -> withUnknown(own, texts));
            texts.put("go_back", String.valueOf(handler.rollBack()));
            host.traces().add(new OfflineHost.Trace(List.of(), name, reads.current(), "", texts, true));
            return operation;
        });
    }

    /** @param texts receives the fields, with their {@link Unknown} parts */
    private List<DeclaredResource> bind(
            Item whole, Texts.Rendered names, Map<String, CharSequence> texts, Problems problems) {
        YamlItem.Typed item = whole.typed();
        Map<String, Texts.Rendered> fields = whole.settings().fields();
        Map<String, Value> known = new LinkedHashMap<>();
        fields.forEach((name, field) -> {
            texts.put(name, field.joined());
            if (!reads.isUnknown(texts.get(name))) {
                known.put(name, field.value());
            }
        });
        boolean named = !reads.isUnknown(names.joined());
        Problems found = new Problems();
        List<DeclaredResource> resources =
                attempt(item, () -> whole.binding().bind(names.value(), Texts.Rendered.values(fields), found));
        CharSequence content = reads.takeRendered();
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
        Map<String, Texts.Rendered> closed = new LinkedHashMap<>(fields);
        closed.replaceAll((name, value) -> withoutGaps(value));
        if (named
                && isBuiltIn(item)
                && content == null
                && known.size() < fields.size()
                && closed.values().stream().allMatch(Texts.Rendered::isKnown)) {
            return whole.binding().bind(names.value(), Texts.Rendered.values(closed), problems);
        }
        // A file takes any content, so an unknown one is never the reason.
        boolean sure = named
                && (item.type().name().equals("file")
                        ? fields.keySet().stream().allMatch(name -> known.containsKey(name) || name.equals("content"))
                        : known.size() == fields.size() && !(content instanceof Unknown));

        if (sure && resources != null) {
            found.list().forEach(problems::add);
            return List.of();
        }
        found.list().stream()
                .filter(problem -> isAbout(problem, known.keySet()))
                .forEach(problems::add);
        // Without its unknown fields, the type can still name the resource and state its risks.
        boolean readsUnknown = hasUnknownFile(texts);
        List<DeclaredResource> partial =
                named && !readsUnknown && isBuiltIn(item) ? quietly(whole, names.value(), known, texts) : List.of();
        if (!partial.isEmpty()) {
            return partial;
        }
        Map<String, Object> values = item.type().knownFields(known, KeyPath.ROOT, new Problems());
        ItemOptions.keys(item.type()).stream()
                .filter(key -> known.containsKey(key) && !key.equals("title"))
                .forEach(key -> values.put(key, texts.getOrDefault(key, "").toString()));
        whole.settings().as().ifPresent(user -> values.put("as", user.toString()));
        content(whole, texts, problems).ifPresent(bytes -> values.put("content", bytes));

        List<DeclaredResource> unbuilt = new ArrayList<>();
        for (Texts.Rendered one : each(whole, names)) {
            String name = one.joined().toString();
            values.put(item.type().name(), name);
            Optional<ResourceId> id = named && isBuiltIn(item) ? id(whole, one.value(), known) : Optional.empty();
            unbuilt.add(ItemFields.declare(
                            new UnknownResource(
                                    id.orElse(new ResourceId(item.type().name(), name)), id.isPresent()),
                            whole.settings().handlers(),
                            whole.settings().optional(),
                            item.place())
                    .withFields(values));
        }
        return unbuilt;
    }

    private static Texts.Rendered withoutGaps(Texts.Rendered field) {
        List<CharSequence> rest =
                field.parts().stream().filter(item -> !Unknown.isGap(item)).toList();
        return rest.isEmpty() ? field : new Texts.Rendered(rest, field.list(), field.place());
    }

    private static boolean hasUnknownFile(Map<String, CharSequence> texts) {
        return texts.get("template") instanceof Unknown || texts.get("source") instanceof Unknown;
    }

    /** Empty if the type refuses these fields. */
    private List<DeclaredResource> quietly(
            Item item, Value names, Map<String, Value> fields, Map<String, CharSequence> texts) {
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
                            Texts.Rendered.values(item.settings().fields());
                    fields.replaceAll((field, value) -> known.getOrDefault(field, Scalar.text(word, value.origin())));
                    return quietly(item, name, fields, new HashMap<>()).stream()
                            .map(one -> one.resource().id());
                })
                .distinct()
                .toList();
        return ids.size() == 1 ? Optional.of(ids.get(0)) : Optional.empty();
    }

    /** The template or file of an item that its type did not build. */
    private Optional<Bytes> content(Item item, Map<String, CharSequence> texts, Problems problems) {
        String template = texts.getOrDefault("template", "").toString();
        String source = texts.getOrDefault("source", "").toString();
        if (hasUnknownFile(texts) || !isBuiltIn(item.typed())) {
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
}
