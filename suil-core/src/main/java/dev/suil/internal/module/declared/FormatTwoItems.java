package dev.suil.internal.module.declared;

import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The items of a module as format 2 declared them, when {@code 1.20} printed as {@code 1.2}. The first apply after an
 * upgrade needs them: it asks for a review of what now differs, and it does not run a command again for a new spelling.
 */
public record FormatTwoItems(List<Desired.Item> items) {

    /** Returns {@code module} with its earlier items, if these differ. */
    public static Desired into(Desired module, Desired earlier) {
        if (module.resources().stream()
                .map(Desired.Item::applied)
                .toList()
                .equals(earlier.resources().stream().map(Desired.Item::applied).toList())) {
            return module;
        }
        FormatTwoItems before = new FormatTwoItems(earlier.resources());
        List<Desired.Item> items = module.resources().stream()
                .map(item -> before.twin(module, item)
                        .map(twin -> new Desired.Item(
                                item.declared()
                                        .with(doneAs(
                                                item.declared().resource(),
                                                twin.declared().resource())),
                                doneAs(item.applied(), twin.applied())))
                        .orElse(item))
                .toList();
        return module.with(items, module.handlers()).with(before);
    }

    private static Resource doneAs(Resource resource, Resource twin) {
        if (resource instanceof RunAs as) {
            return new RunAs(doneAs(as.resource(), twin), as.user());
        }
        return resource instanceof CommandResource command
                        && BuiltInResource.innermost(twin) instanceof CommandResource old
                ? command.doneAs(old)
                : resource;
    }

    /** The earlier form of an item of {@code module}: the one with its name, or else that of the same round of its loop. */
    public Optional<Desired.Item> twin(Desired module, Desired.Item item) {
        Predicate<Desired.Item> samePlace = other ->
                Objects.equals(other.declared().place(), item.declared().place());
        List<ResourceId> now = module.resources().stream()
                .filter(samePlace)
                .map(Desired.Item::id)
                .toList();
        List<Desired.Item> before = items.stream().filter(samePlace).toList();
        int position = now.indexOf(item.id());
        return before.stream()
                .filter(other -> other.id().equals(item.id()))
                .findFirst()
                .or(() -> now.size() == before.size() && position >= 0
                        ? Optional.of(before.get(position))
                        : Optional.empty());
    }

    /** Whether {@code module} declares the resource with this name in another way now, or only one of the two does. */
    public boolean differ(Desired module, String id) {
        return !fields(module.resources(), id).equals(fields(items, id));
    }

    private static List<Map<String, Object>> fields(List<Desired.Item> items, String id) {
        return items.stream()
                .filter(item -> item.id().toString().equals(id))
                .map(item -> item.declared().fields())
                .toList();
    }
}
