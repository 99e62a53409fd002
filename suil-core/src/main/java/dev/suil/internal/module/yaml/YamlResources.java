package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleTemplates.Rendering;
import dev.suil.internal.module.Notifications;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.ResourceList;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.UserData;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.yaml.Rounds.Round;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.types.remark.Assertion;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the items of a {@code module.yaml} into the resources that they declare for a node.
 *
 * @param configuration the module's configuration, to report where a value is written
 * @param late null if no fact is read again
 */
record YamlResources(
        ModuleFolder folder,
        Templates templates,
        Notifications notifications,
        Mapping configuration,
        Definitions definitions,
        NodeContext node,
        @Nullable LateFields late,
        Problems problems) {

    private static final KeyPath RESOURCES = KeyPath.of("resources");

    /**
     * The fields that identify a resource type as a file or folder type. Both are needed, because a database has an
     * owner but no group.
     */
    private static final List<String> OWNER = List.of("owner", "group");

    /** The fields that only say how to remove something. */
    private static final Set<String> OF_REMOVAL =
            Set.of("autoremove", "end_processes", "purge", "remove_data", "remove_home");

    /**
     * The settings that an item inherits from its enclosing groups.
     *
     * @param fields by name
     * @param data what the item is about, in a ready module
     */
    record Inherited(
            Map<String, Texts.Rendered> fields,
            List<CharSequence> notifies,
            Optional<CharSequence> as,
            boolean optional,
            Optional<UserData> data) {
        static final Inherited NOTHING = new Inherited(Map.of(), List.of(), Optional.empty(), false, Optional.empty());

        List<String> handlers() {
            return notifies.stream().map(CharSequence::toString).toList();
        }

        Inherited with(Map<String, Texts.Rendered> others) {
            return new Inherited(others, notifies, as, optional, data);
        }

        Inherited about(Optional<UserData> other) {
            return new Inherited(fields, notifies, as, optional, other);
        }
    }

    /** Renders {@code template} for each item that uses it. */
    List<Rendering> render(String template, List<YamlItem> items, Variables variables) {
        return render(template, items, Round.outermost(variables));
    }

    private List<Rendering> render(String template, List<YamlItem> items, Round outside) {
        List<Rendering> renderings = new ArrayList<>();
        for (YamlItem item : items) {
            new Rounds(configuration, definitions, problems)
                    .of(item.common(), outside)
                    .forEach(round -> {
                        Variables inside = round.variables();
                        if (item instanceof YamlItem.Group group) {
                            renderings.addAll(render(template, group.items(), inside(group, round)));
                        } else if (item instanceof YamlItem.Typed typed && uses(typed, template, inside)) {
                            String names = typed.names()
                                    .render(inside, problems)
                                    .map(rendered -> String.join(", ", rendered.texts()))
                                    .orElse("");
                            renderings.add(new ModuleContent(folder, templates, inside)
                                    .rendering(typed.type().name() + " " + names, template));
                        }
                    });
        }
        return renderings;
    }

    private boolean uses(YamlItem.Typed item, String template, Variables variables) {
        @Nullable Texts used = item.fields().get("template");
        return used != null
                && used.render(variables, problems)
                        .filter(name -> name.texts().equals(List.of(template)))
                        .isPresent();
    }

    void declare(YamlItem item, Round outside, Inherited inherited, List<DeclaredResource> resources) {
        YamlItem.@Nullable Each each = item.common().each();
        Optional<KeyPath> path = each == null ? Optional.empty() : each.path();
        List<Round> rounds = new Rounds(configuration, definitions, problems).of(item.common(), outside);
        Map<Problem, List<Round>> failed = new LinkedHashMap<>();
        for (Round round : rounds) {
            Optional<UserData> entry =
                    inherited.data().flatMap(data -> path.map(list -> data.entry(list, round.key())));
            Problems own = new Problems();
            List<Problem> found = round.recording(() -> {
                reportingTo(own)
                        .declareRound(item, round, entry.isEmpty() ? inherited : inherited.about(entry), resources);
                return own.list();
            });
            if (round.skippable() && node.host() instanceof OfflineHost offline) {
                found = new OfflineItems(offline).certain(found, item);
            }
            for (Problem problem : found) {
                failed.computeIfAbsent(entry.map(data -> data.moved(problem)).orElse(problem), any -> new ArrayList<>())
                        .add(round);
            }
        }
        // A problem of every entry is one of the module. Those of a ready module point to the data already.
        failed.forEach((problem, where) -> problems.add(
                each == null || inherited.data().isPresent() || where.size() > 1 && where.size() >= rounds.size()
                        ? problem
                        : new LoopEntry(configuration, each, where.get(0)).named(problem)));
    }

    private void declareRound(YamlItem item, Round round, Inherited inherited, List<DeclaredResource> resources) {
        Variables variables = round.variables();

        List<CharSequence> notifies = Stream.concat(
                        inherited.notifies().stream(), notifies(item.common().notifies(), variables).stream())
                .distinct()
                .toList();
        Optional<CharSequence> as = as(item.common().as(), variables).or(inherited::as);
        boolean optional = optional(item.common().optional(), variables) || inherited.optional();
        Inherited all = new Inherited(inherited.fields(), notifies, as, optional, inherited.data());
        if (item instanceof YamlItem.Typed typed) {
            LateFields.Item declare = (fields, found) -> reportingTo(found).declareTyped(typed, round, fields, all);
            resources.addAll(
                    late == null
                            ? declare.declare(variables, problems)
                            : late.item(
                                    typed,
                                    round,
                                    declare,
                                    unbuilt -> ItemFields.declare(unbuilt, all.handlers(), optional, typed.place()),
                                    problems));
        } else if (item instanceof YamlItem.Group group) {
            Round inside = inside(group, round);
            if (late == null) {
                declareGroup(group, inside, inside.variables(), all, resources);
            } else {
                late.group(inside, fields -> declareGroup(group, inside, fields, all, resources));
            }
        }
    }

    private Round inside(YamlItem.Group group, Round round) {
        return new Rounds(configuration, definitions, problems).inside(group, round);
    }

    private YamlResources reportingTo(Problems other) {
        return new YamlResources(folder, templates, notifications, configuration, definitions, node, late, other);
    }

    private void declareGroup(
            YamlItem.Group group,
            Round round,
            Variables variables,
            Inherited inherited,
            List<DeclaredResource> resources) {
        Map<String, Texts.Rendered> fields = new LinkedHashMap<>(inherited.fields());
        fields.putAll(fields(group.fields(), variables));
        if (problems.isEmpty()) {
            group.items().forEach(one -> declare(one, round, inherited.with(fields), resources));
        }
    }

    /** @param variables those of its fields */
    private List<DeclaredResource> declareTyped(
            YamlItem.Typed typed, Round round, Variables variables, Inherited inherited) {

        Optional<Texts.Rendered> names = typed.names()
                .render(typed.names().path().equals(typed.identity().path()) ? round.variables() : variables, problems);
        if (names.isPresent() && names.get().texts().isEmpty()) {
            return List.of(); // an empty list of names declares nothing
        }
        names.ifPresent(rendered -> {
            if (rendered.texts().equals(List.of(""))) {
                wrong(
                        typed.names(),
                        Messages.text("JavaResources.empty", typed.type().name()));
            }
            // A value in the path is empty. Without this check the item would change the parent folder, such as /home.
            boolean written = typed.names().parts().stream().allMatch(Text.Literal.class::isInstance);
            rendered.texts().stream()
                    .filter(text -> !written && text.matches("/\\S*/"))
                    .forEach(text -> wrong(typed.names(), Messages.text("YamlResources.emptyPart", text)));
        });
        Map<String, Texts.Rendered> fields = fields(typed, variables, inherited);
        if (names.isEmpty() || !problems.isEmpty()) {
            return List.of();
        }
        Origin place = inherited
                .data()
                .flatMap(UserData::first)
                .map(UserData.Spot::place)
                .orElse(typed.place());

        OfflineItems.Binding binding = (about, given, found) -> {
            List<DeclaredResource> own = new ArrayList<>();
            new ResourceList(
                            node,
                            new ModuleContent(folder, templates, variables),
                            own,
                            found,
                            RESOURCES,
                            typed.fromData())
                    .add(
                            typed.type(),
                            typed.place(),
                            about,
                            given,
                            inherited.as().map(CharSequence::toString),
                            inherited.handlers(),
                            inherited.optional());
            own.replaceAll(declared -> new DeclaredResource(
                    settled(declared.resource(), typed, round, variables),
                    declared.notifies(),
                    declared.optional(),
                    place,
                    declared.once(),
                    declared.retries(),
                    declared.title(),
                    declared.fields()));
            return own;
        };

        return node.host() instanceof OfflineHost host
                ? new OfflineItems(host)
                        .declare(
                                new OfflineItems.Item(
                                        typed,
                                        round,
                                        inherited.with(fields),
                                        new ModuleContent(folder, templates, variables),
                                        binding),
                                names.get(),
                                problems)
                : binding.bind(names.get().value(), Texts.Rendered.values(fields), problems);
    }

    /** Lets an assertion know what its condition uses. */
    private Resource settled(Resource resource, YamlItem.Typed item, Round round, Variables variables) {
        @Nullable Texts condition = item.fields().get("that");
        if (condition == null || !(resource instanceof Assertion assertion)) {
            return resource;
        }
        Set<String> fromFacts = new HashSet<>(definitions.fromFacts());
        for (Rounds.GroupVariables group : round.groups()) {
            for (ModuleVariable one : group.vars()) {
                if (one.uses(List.copyOf(fromFacts))) {
                    fromFacts.add(one.name());
                }
            }
        }
        List<String> names = condition.parts().get(0).names();
        List<String> data = names.stream()
                .filter(name -> ModuleScope.OF_EACH.contains(name) || !fromFacts.contains(name))
                .toList();
        return assertion.about(variables.shown(data), !Collections.disjoint(names, fromFacts));
    }

    /** The item's fields and options. A file or folder also inherits the fields of its groups. */
    private Map<String, Texts.Rendered> fields(YamlItem.Typed item, Variables variables, Inherited inherited) {
        Map<String, Texts.Rendered> fields = fields(written(item, variables), variables);
        List<RecordField> known = item.type().fields();
        boolean owned = known.stream().map(RecordField::name).toList().containsAll(OWNER);
        if (owned && !isAbsent(fields.get("absent"), variables)) {
            known.forEach(field -> Optional.ofNullable(inherited.fields().get(field.name()))
                    .filter(common -> !ItemOptions.KEYS.contains(field.name()))
                    .ifPresent(common -> fields.putIfAbsent(field.name(), common)));
        }
        ItemOptions.keys(item.type())
                .forEach(key -> Optional.ofNullable(inherited.fields().get(key))
                        .ifPresent(common -> fields.putIfAbsent(key, common)));
        return fields;
    }

    /** The fields that apply. If the data decides {@code absent}, the fields for the other case are ignored. */
    private Map<String, Texts> written(YamlItem.Typed item, Variables variables) {
        @Nullable Texts absent = item.fields().get("absent");
        if (absent == null || absent.parts().stream().allMatch(Text.Literal.class::isInstance)) {
            return item.fields();
        }
        Optional<Texts.Rendered> decided = absent.render(variables, new Problems());
        if (decided.isPresent() && variables.isUnknown(decided.get().joined())) {
            return item.fields();
        }
        boolean removed = Truth.of(decided.map(Texts.Rendered::value).orElse(null));
        Map<String, Texts> written = new LinkedHashMap<>(item.fields());
        item.type().fields().stream()
                .filter(field -> removed
                        ? !field.name().equals("absent") && !field.canBeWithAbsent()
                        : field.canBeWithAbsent() && OF_REMOVAL.contains(field.name()))
                .forEach(field -> written.remove(field.name()));
        boolean needsNoUser = removed && item.type().name().equals("cron") && !written.containsKey("ansible_name");
        written.keySet().removeIf(field -> needsNoUser && field.equals("user"));
        return written;
    }

    private Map<String, Texts.Rendered> fields(Map<String, Texts> written, Variables variables) {
        Map<String, Texts.Rendered> fields = new LinkedHashMap<>();
        written.forEach(
                (name, texts) -> texts.render(variables, problems).ifPresent(rendered -> fields.put(name, rendered)));
        return fields;
    }

    private Optional<CharSequence> as(@Nullable Texts as, Variables variables) {
        if (as == null) {
            return Optional.empty();
        }
        return as.render(variables, problems).flatMap(rendered -> {
            if (rendered.texts().size() != 1 || rendered.texts().get(0).isEmpty()) {
                return Optional.empty();
            } else if (!ResourceList.isUser(rendered.texts().get(0)) && !variables.isUnknown(rendered.joined())) {
                wrong(as, Messages.text("JavaResources.invalidUser"));
                return Optional.empty();
            }
            return Optional.of(rendered.joined());
        });
    }

    private boolean optional(@Nullable Texts optional, Variables variables) {
        if (optional == null) {
            return false;
        }
        Binder binder = Binder.ofFields(variables.confidential(), problems);
        Optional<Texts.Rendered> text = optional.render(variables, problems);
        RecordedReads reads = variables.reads();
        if (reads != null && text.isPresent() && reads.isUnknown(text.get().joined())) {
            reads.giveUp();
            return false;
        }
        return text.map(Texts.Rendered::value)
                .map(value -> binder.value(value, boolean.class, optional.path(), optional.place()))
                .filter(Boolean.TRUE::equals)
                .isPresent();
    }

    private List<CharSequence> notifies(@Nullable Texts notifies, Variables variables) {
        if (notifies == null) {
            return List.of();
        }
        List<CharSequence> names =
                notifies.render(variables, problems).map(Texts.Rendered::parts).orElse(List.of()).stream()
                        .filter(name ->
                                !name.isEmpty() && !notifications.skipped().contains(name.toString()))
                        .toList();
        for (CharSequence name : names) {
            notifications
                    .refuse(name.toString())
                    .filter(hint -> !variables.isUnknown(name))
                    .ifPresent(hint -> problems.add(
                            ItemReader.noHandler(variables.confidential() ? "..." : name.toString(), notifies, hint)));
        }
        return names;
    }

    private static boolean isAbsent(Texts.@Nullable Rendered absent, Variables variables) {
        return absent != null && !variables.isUnknown(absent.joined()) && Truth.of(absent.value());
    }

    private void wrong(Texts texts, String message) {
        problems.add(ItemProblem.at(texts.place(), texts.path(), message));
    }
}
