package dev.suil.internal.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.diff.NodeResources;
import dev.suil.diff.PossibleResources;
import dev.suil.internal.plan.show.FieldRows;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.Rendered;
import dev.suil.internal.validate.SavedFacts;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.module.Item;
import dev.suil.resource.ResourceId;
import dev.suil.resource.UnknownField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what the nodes of a workspace declare without their hosts. Each method throws if the data or a module is invalid. */
public record NodeListing(Side side) {

    record Certain(String node, Map<String, List<PossibleResources.Item>> resources, Map<String, String> incomplete)
            implements NodeResources {}

    record Possible(String node, List<Item> items, Map<String, String> unseen) implements PossibleResources {}

    record Listed(String module, ResourceId id, Map<String, Object> fields, Optional<Origin> place, boolean certain)
            implements PossibleResources.Item {

        static PossibleResources.Item of(String module, DeclaredResource one, boolean certain) {
            return new Listed(module, one.resource().id(), one.fields(), Optional.ofNullable(one.place()), certain);
        }

        @JsonValue
        Map<String, @Nullable Object> toJava() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("module", module);
            json.put("id", new ResourceId(id.type(), FieldRows.name(id.name())));
            json.put("fields", FieldRows.toJava("", fields));
            json.put("place", place.orElse(null));
            json.put("certain", certain);
            return json;
        }
    }

    public List<NodeResources> certain() {
        return each((node, modules) -> {
            Map<String, List<PossibleResources.Item>> resources = new LinkedHashMap<>();
            Map<String, String> incomplete = new LinkedHashMap<>();
            modules.forEach((name, rendered) -> {
                resources.put(
                        name,
                        rendered.certain().stream()
                                .map(one -> Listed.of(name, one, true))
                                .toList());
                if (rendered.unknown() != null) {
                    incomplete.put(name, rendered.unknown());
                } else if (side.isOsAssumed(node.name())) {
                    incomplete.put(name, Messages.text("Side.osUnknown"));
                }
            });
            return new Certain(
                    node.name(), Collections.unmodifiableMap(resources), Collections.unmodifiableMap(incomplete));
        });
    }

    public List<PossibleResources> possible() {
        return each((node, modules) -> {
            List<PossibleResources.Item> items = new ArrayList<>();
            Map<String, String> unseen = new LinkedHashMap<>();
            SavedFacts saved = side.facts(node.name());
            side.modules(node).forEach((name, code) -> {
                Rendered rendered = Objects.requireNonNull(modules.get(name));
                Set<DeclaredResource> certain = Collections.newSetFromMap(new IdentityHashMap<>());
                certain.addAll(rendered.certain());
                // An apply changes the answers to a module's own facts, so the saved ones must hide no item.

                Rendered unasked = saved.named().containsKey(name)
                        ? code.render(Side.configuration(node, name), node, new SavedFacts(saved.host(), Map.of()))
                        : rendered;
                withOthers(rendered.possible(), unasked.possible())
                        .forEach(one -> items.add(Listed.of(name, one, certain.contains(one))));
                if (code.isBuilt()) {
                    unseen.put(name, Messages.text("ModuleComparison.built"));
                } else if (rendered.reads().isIncomplete()) {
                    unseen.put(name, Objects.requireNonNull(rendered.unknown()));
                }
            });
            node.moduleNames().stream()
                    .filter(name -> needsOs(node, name, modules.get(name)))
                    .forEach(name -> unseen.putIfAbsent(name, Messages.text("Side.osUnknown")));
            return new Possible(node.name(), List.copyOf(items), Collections.unmodifiableMap(unseen));
        });
    }

    /** Adds those of {@code others} that {@code listed} lacks. An unknown name counts only if its item has declared nothing. */
    private static List<DeclaredResource> withOthers(List<DeclaredResource> listed, List<DeclaredResource> others) {
        Map<Optional<Origin>, Set<ResourceId>> ids = listed.stream()
                .collect(Collectors.groupingBy(
                        one -> Optional.ofNullable(one.place()),
                        Collectors.mapping(one -> one.resource().id(), Collectors.toSet())));
        return Stream.concat(listed.stream(), others.stream().filter(one -> {
                    ResourceId id = one.resource().id();
                    Set<ResourceId> ofItem = ids.get(Optional.ofNullable(one.place()));
                    return ofItem == null
                            || !(ofItem.contains(id) || one.fields().get(id.type()) instanceof UnknownField);
                }))
                .toList();
    }

    /** @param rendered null if the module is not made for the node's OS */
    private boolean needsOs(Node node, String module, @Nullable Rendered rendered) {
        if (!DeploymentReader.hasHost(node)) {
            return false;
        }
        if (rendered != null
                && side.assumedPath(node.name())
                        .filter(path ->
                                rendered.reads(path) || rendered.reads().all().contains("os/"))
                        .isPresent()) {
            return true;
        }
        return side.isOsAssumed(node.name())
                && (rendered == null
                        || side.workspace().data().dependsOnOs(module)
                        || !node.moduleNames().containsAll(side.workspace().requiredOnAnyOs(module)));
    }

    private <T> List<T> each(BiFunction<Node, Map<String, Rendered>, T> list) {
        SuilException.throwIfAny(side.problems());
        return side.workspace().surroundings().workers().map(side.directory().nodes(), node -> {
            SavedFacts facts = side.facts(node.name());
            Map<String, Rendered> modules = new LinkedHashMap<>();
            side.modules(node)
                    .forEach((name, code) ->
                            modules.put(name, code.render(Side.configuration(node, name), node, facts)));
            modules.values().forEach(one -> SuilException.throwIfAny(one.problems()));
            return list.apply(node, modules);
        });
    }
}
