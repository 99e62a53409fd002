package dev.suil.internal.module.declare;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Different commands of several modules can have one name. Each then gets the name of its module too. */
final class CommandNames {

    private CommandNames() {}

    static List<Desired> apart(List<Desired> modules) {
        Map<ResourceId, Map<Resource, String>> versions = new HashMap<>();
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                if (BuiltInResource.innermost(item.applied()) instanceof CommandResource
                        && module.late(item.id()).isEmpty()) {
                    versions.computeIfAbsent(item.id(), any -> new HashMap<>())
                            .putIfAbsent(item.declared().resource(), module.module());
                }
            }
        }
        // One command with two conditions is a contradiction.
        versions.values()
                .removeIf(owners -> Set.copyOf(owners.values()).size() < 2
                        || owners.keySet().stream()
                                        .map(CommandNames::work)
                                        .distinct()
                                        .count()
                                < 2);
        return versions.isEmpty()
                ? modules
                : modules.stream().map(module -> renamed(module, versions)).toList();
    }

    private static Object work(Resource resource) {
        return resource instanceof RunAs as
                ? List.of(as.user(), work(as.resource()))
                : resource instanceof CommandResource command ? command.run() : resource;
    }

    /** None keeps the plain name, because its recorded triggers may be those of another. */
    private static Desired renamed(Desired module, Map<ResourceId, Map<Resource, String>> versions) {
        List<Desired.Item> items = new ArrayList<>();
        for (Desired.Item item : module.resources()) {
            Resource shown = item.declared().resource();
            String owner = versions.getOrDefault(item.id(), Map.of()).get(shown);
            items.add(
                    owner == null
                            ? item
                            : new Desired.Item(
                                    item.declared().with(renamed(shown, owner)), renamed(item.applied(), owner)));
        }
        return module.with(items, module.handlers());
    }

    private static Resource renamed(Resource resource, String module) {
        if (resource instanceof RunAs as) {
            return new RunAs(renamed(as.resource(), module), as.user());
        }
        return resource instanceof CommandResource command ? command.named(" (" + module + ")") : resource;
    }
}
