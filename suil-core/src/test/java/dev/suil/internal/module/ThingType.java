package dev.suil.internal.module;

import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A resource type that records its fields, for testing declarations. */
@Description("A thing.")
record ThingType(
        String name,
        @Description("What is in it.") Optional<Bytes> content,
        @Description("Whether it is wanted.") Optional<Boolean> wanted,
        @Description("How many.") Optional<Long> count,
        @Description("Words.") Optional<List<String>> words,
        @Description("Variables.") Optional<Map<String, String>> variables,
        @Description("The mode.") Optional<Mode> mode,
        @Description("A command.") Optional<Command> run,
        @Description("A template.") Optional<Bytes> template,
        @Description("A file.") Optional<Bytes> source,
        @Description("A field that is called like a type.") Optional<String> job)
        implements ResourceType {

    record Thing(String name, Map<String, String> fieldValues) implements Resource {
        @Override
        public ResourceId id() {
            return new ResourceId("thing", name);
        }

        @Override
        public Set<Fact<?, ?>> reads() {
            return Set.of();
        }

        @Override
        public Plan plan(Facts facts, boolean force) {
            return new Plan(List.of(), List.of(Operation.of("make " + name, "true")), Map.of());
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Map<String, String> fieldValues = new TreeMap<>();
        content.ifPresent(text -> fieldValues.put("content", text(text)));
        wanted.ifPresent(flag -> fieldValues.put("wanted", flag.toString()));
        count.ifPresent(number -> fieldValues.put("count", number.toString()));
        words.ifPresent(all -> fieldValues.put("words", String.join("|", all)));
        variables.ifPresent(all -> fieldValues.put(
                "variables", all.entrySet().stream().map(Object::toString).collect(Collectors.joining("|"))));
        mode.ifPresent(digits -> fieldValues.put("mode", digits.toString()));
        run.ifPresent(command -> fieldValues.put("run", command.shell() + " " + command.line()));
        template.ifPresent(file -> fieldValues.put("template", files.template(text(file))));
        source.ifPresent(file -> fieldValues.put("source", text(Bytes.of(files.moduleFile(text(file))))));
        if (fieldValues.getOrDefault("content", "").startsWith("refuse")) {
            throw new BadResource("'" + fieldValues.get("content") + "' is refused");
        }
        return List.of(new Thing(name, Map.copyOf(fieldValues)));
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }
}
