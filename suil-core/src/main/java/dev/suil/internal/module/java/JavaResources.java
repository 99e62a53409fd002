package dev.suil.internal.module.java;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.Notifications;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.ResourceList;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Variables;
import dev.suil.internal.types.fields.ForwardingFiles;
import dev.suil.module.Item;
import dev.suil.module.Resources;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the resources that a Java module declares. */
final class JavaResources implements Resources, ForwardingFiles {

    private final JavaModule module;
    private final NodeContext node;
    private final boolean force;
    private final Mapping configuration;
    private final ModuleContent content;
    private final Problems problems;
    private final List<Consumer<ResourceList>> declared = new ArrayList<>();
    private final Map<String, Operation> handlers = new LinkedHashMap<>();
    private final Map<String, Boolean> rollsBack = new HashMap<>();

    JavaResources(
            JavaModule module,
            NodeContext node,
            boolean force,
            Mapping configuration,
            Variables variables,
            Problems problems) {
        this.module = module;
        this.node = node;
        this.force = force;
        this.configuration = configuration;
        this.content = new ModuleContent(module.folder(), module.templates(), variables);
        this.problems = problems;
    }

    @Override
    public NodeContext node() {
        return node;
    }

    @Override
    public boolean force() {
        return force;
    }

    @Override
    public Item<?> item(String type, String... names) {
        JavaItem item = new JavaItem(type, names, here());
        declared.add(list -> item.declare(module.types(), list));
        return item;
    }

    @Override
    public void add(Resource resource, String... notify) {
        Objects.requireNonNull(resource, "a resource to add");
        @Nullable Origin place = here();
        declared.add(list -> list.add(resource, List.of(notify), place));
    }

    @Override
    public void handler(String name, Operation operation, boolean rollBack) {
        handler(name, operation);
        rollsBack.put(name, rollBack);
    }

    @Override
    public void handler(String name, Operation operation) {
        handlers.put(
                Objects.requireNonNull(name, "a handler's name"), Objects.requireNonNull(operation, "an operation"));
    }

    @Override
    public ModuleFiles files() {
        return content;
    }

    @Override
    public String template(String name) {
        String text = content.template(name);
        if (node.host() instanceof OfflineHost offline) {
            offline.requireKnown(offline.reads().takeRendered());
        }
        return text;
    }

    @Override
    public void problem(String path, String message) {
        KeyPath below = path.isEmpty() ? KeyPath.ROOT : KeyPath.parse(path).orElse(KeyPath.ROOT);
        KeyPath whole = KeyPath.of(module.name());
        Value value = configuration;
        for (String segment : below.segments()) {
            whole = whole.child(segment);
            value = ResolvedNode.at(value, KeyPath.of(segment)).orElse(value);
        }
        problems.add(Problem.of(ProblemCode.MODULE_CONFIG, value.origin(), message)
                .withPath(whole)
                .withOther(here()));
    }

    private @Nullable Origin here() {
        return module.places().here().orElse(null);
    }

    /** Everything that the module has declared. Call this after the module has finished. */
    Declarations declarations() {
        List<DeclaredResource> resources = new ArrayList<>();
        ResourceList list = new ResourceList(node, content, resources, problems, null, Set.of());
        declared.forEach(one -> one.accept(list));
        checkHandlers(resources);
        return new Declarations(resources, handlers, rollsBack);
    }

    /** Checks that all notified handlers exist. A module may add a handler after the resources that notify it. */
    private void checkHandlers(List<DeclaredResource> resources) {
        Notifications notifications = new Notifications(handlers.keySet());
        for (DeclaredResource one : resources) {
            for (String name : one.notifies()) {
                notifications
                        .refuse(name)
                        .ifPresent(hint -> problems.add(ItemProblem.at(
                                        one.place(),
                                        Messages.text(
                                                "ItemReader.unknownHandler",
                                                content.variables().confidential() ? "..." : name))
                                .withHint(hint)));
            }
        }
    }

    /** A resource that a module declares by type and fields. It is created last, after all fields are set. */
    private static final class JavaItem implements Item<JavaItem> {

        private final String type;
        private final Texts.Rendered names;
        private final @Nullable Origin place;
        private final Map<String, Value> fields = new LinkedHashMap<>();
        private final Set<String> withoutValue = new LinkedHashSet<>();
        private final List<String> notifies = new ArrayList<>();
        private @Nullable String user;
        private boolean optional;

        JavaItem(String type, String[] names, @Nullable Origin place) {
            this.type = type;
            this.place = place;
            this.names = given(type, names);
        }

        @Override
        public JavaItem set(String field, String... values) {
            fields.put(field, given(field, values).value());
            return this;
        }

        /** Drops null values, which a module may pass for unset configuration keys. */
        private Texts.Rendered given(String field, String[] values) {
            List<String> given = values == null
                    ? List.of()
                    : Arrays.stream(values).filter(Objects::nonNull).toList();
            if (values == null || given.size() < values.length) {
                withoutValue.add(field);
            }
            return new Texts.Rendered(
                    List.<CharSequence>copyOf(given), given.size() != 1, place == null ? Origin.file("") : place);
        }

        @Override
        public JavaItem notifies(String... handlers) {
            notifies.addAll(List.of(handlers));
            return this;
        }

        @Override
        public JavaItem as(String name) {
            user = name;
            return this;
        }

        @Override
        public JavaItem optional() {
            optional = true;
            return this;
        }

        /** Adds its resources to {@code list}. */
        void declare(Map<String, TypeRecord> types, ResourceList list) {
            TypeRecord known = types.get(type);
            if (known == null) {
                refuse(list, Messages.text("ItemReader.unknownResourceType", type), Suggest.hint(type, types.keySet()));
            } else if (!withoutValue.isEmpty()) {
                withoutValue.forEach(field -> refuse(
                        list, Messages.text("JavaResources.null", field), Messages.text("JavaResources.nullHint")));
            } else if (names.texts().isEmpty() || names.texts().equals(List.of(""))) {
                refuse(list, Messages.text("JavaResources.empty", type), null);
            } else if (user != null && !ResourceList.isUser(user)) {
                refuse(list, Messages.text("JavaResources.invalidUser"), null);
            } else {
                List<String> all =
                        known.fields().stream().map(RecordField::name).toList();
                List<String> unknown = fields.keySet().stream()
                        .filter(field -> !all.contains(field) && !ItemOptions.KEYS.contains(field))
                        .toList();
                unknown.forEach(field ->
                        refuse(list, Messages.text("JavaResources.noField", type, field), Suggest.hint(field, all)));
                if (unknown.isEmpty()) {
                    list.add(known, place, names.value(), fields, Optional.ofNullable(user), notifies, optional);
                }
            }
        }

        private void refuse(ResourceList list, String message, @Nullable String hint) {
            list.problems().add(ItemProblem.at(place, message).withHint(hint));
        }
    }
}
