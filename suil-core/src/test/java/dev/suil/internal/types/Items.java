package dev.suil.internal.types;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.support.problem.Problems;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Declares module items from plain Java values. Lists are passed as lists, and maps as {@code NAME=value} lines. */
public final class Items {

    private static final Origin PLACE = Origin.file("module.yaml");

    private Items() {}

    /** Returns an item's resources, or throws its first problem. */
    public static List<Resource> declare(
            String type, List<String> names, Map<String, Object> fields, NodeContext node) {
        TypeRecord found = TypeRecord.installed().stream()
                .filter(any -> any.name().equals(type))
                .findFirst()
                .orElseThrow();
        Map<String, Value> values = new LinkedHashMap<>();
        fields.forEach((field, value) -> values.put(field, value(value)));
        Problems problems = new Problems();
        List<Resource> resources = new ArrayList<>();
        Value about = value(names.size() == 1 ? names.get(0) : names);
        for (ResourceType one : found.bind(about, values, PLACE, KeyPath.ROOT, false, problems)) {
            resources.addAll(one.resources(node, new Files()));
        }
        problems.list().stream().findFirst().ifPresent(problem -> {
            throw new BadResource(problem.message());
        });
        return resources;
    }

    private static Value value(Object value) {
        if (value instanceof Map<?, ?> map) {
            return value(map.entrySet().stream().map(Object::toString).toList());
        }
        return value instanceof List<?> list
                ? new Sequence(list.stream().map(Items::value).toList(), PLACE)
                : Scalar.text(value.toString(), PLACE);
    }

    private record Files() implements ModuleFiles {
        @Override
        public byte[] moduleFile(String name) {
            return ("file " + name).getBytes(UTF_8);
        }

        @Override
        public boolean isExecutable(String name) {
            return name.endsWith("/e");
        }

        @Override
        public Optional<String> linkTarget(String name) {
            return name.endsWith("/inside")
                    ? Optional.of("a/d")
                    : name.endsWith("/outside") ? Optional.of("a/../../x") : Optional.empty();
        }

        @Override
        public List<String> moduleFiles(String folder) {
            return List.of("a/b/c", "a/d", "e", "inside", "outside");
        }

        @Override
        public String template(String name) {
            return "template " + name;
        }

        @Override
        public Path location(String name) {
            return Path.of("/module", name);
        }
    }
}
