package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ResourceList;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.testing.SampleSource;
import dev.suil.testing.TypeExamples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The law of {@link DiffTruthTest}, for an edit of each field of each built-in type. */
class FieldEditsTest {
    private static final List<String> VALUES = List.of(
            "yes",
            "no",
            "7",
            "0750",
            "other",
            "/srv/other",
            "A=b",
            "https://example.com/a.tar",
            "a".repeat(64),
            "sha256:" + "a".repeat(64),
            "192.0.2.1",
            "2030-01-01",
            "true %s",
            "204",
            "1G",
            "daily",
            "udp",
            "a@example.com",
            "$6$salt$hash",
            "15/main",
            "# {mark} a",
            "a.tar",
            "b.tar",
            "shop=ALL",
            "shop=all",
            "shop.*=ALL");
    private static final NodeContext NODE =
            new NodeContext("a", "web", OsFacts.named("debian/12").orElseThrow(), Map.of());

    @TempDir
    Path scratch;

    /** A change of a NixOS system is never certain. */
    static Stream<String> types() {
        return TypeRecord.installed().stream()
                .filter(type -> type.type().getName().contains(".types.")
                        && !type.fields().isEmpty())
                .map(TypeRecord::name)
                .filter(name -> !name.equals("nixos"));
    }

    @ParameterizedTest
    @SampleSource(value = "types", few = 2)
    void holdsForEachField(String name) throws IOException {
        TypeRecord type = TypeRecord.installed().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        DiffJudge judge = new DiffJudge(scratch);
        ModuleFolder folder = ModuleFolder.of(WorkspaceFacade.layered(judge.open(module(Map.of()), false))
                .moduleHomes()
                .find("m", new Problems())
                .orElseThrow());
        ModuleContent files = new ModuleContent(
                folder,
                ModuleContent.templates(folder),
                Variables.of(new VariableNames(Map.of()), reveal -> Map.of(), Secret::digest));
        Map<String, String> old = new HashMap<>();
        Map<String, String> now = new HashMap<>();
        List<String> edited = new ArrayList<>();
        List<Map<String, Object>> items = TypeExamples.items(name);
        for (RecordField field : type.fields()) {
            // Some fields need another one beside them.
            Stream.concat(
                            items.stream(),
                            items.stream()
                                    .flatMap(item -> type.fields().stream().flatMap(other -> variants(item, other))))
                    .filter(item -> !declared(type, item, files).isEmpty())
                    .flatMap(item -> Stream.concat(
                                    variants(item, field),
                                    field.name().equals("absent") ? Stream.of(absent(type, item)) : Stream.empty())
                            .filter(other -> !declared(type, other, files).isEmpty()
                                    && !declared(type, other, files).equals(declared(type, item, files)))
                            .map(other -> List.of(item, other)))
                    .findFirst()
                    .ifPresent(pair -> {
                        edited.add(field.name());
                        old.putAll(module(pair.get(0)));
                        now.putAll(module(pair.get(1)));
                    });
            if (edited.contains(field.name())) {
                assertThat(judge.check(old, now, false, Run.node("a")).differences())
                        .as(field.name())
                        .isNotEmpty()
                        .allMatch(row -> row.doubt().isEmpty());
            }
        }
        assertThat(type.fields().stream().map(RecordField::name).filter(field -> !edited.contains(field)))
                .as("fields without an edit")
                .isEmpty();
    }

    private static Map<String, String> module(Map<String, Object> item) {
        Map<String, String> files = new HashMap<>(Map.of(
                "data/roles/web.yaml",
                "modules: [m]",
                "modules/m/module.yaml",
                "resources: [" + RecordJson.line(item) + "]"));
        Stream.of(
                        "files/other",
                        "files/7",
                        "files/a.tar",
                        "files/b.tar",
                        "files/daily/a",
                        "templates/other",
                        "templates/7")
                .forEach(file -> files.put("modules/m/" + file, "services: {a: {image: " + file + "}}"));
        return files;
    }

    private static Stream<Map<String, Object>> variants(Map<String, Object> item, RecordField field) {
        Stream<String> described = Pattern.compile("[\\w-]+")
                .matcher(field.description())
                .results()
                .map(word -> word.group());
        return Stream.of(
                        Stream.of("", (item.get(field.name()) + "").replace('4', '5'))
                                .filter(value -> item.containsKey(field.name())),
                        VALUES.stream(),
                        described)
                .flatMap(values -> values)
                .map(value -> {
                    Map<String, Object> other = new LinkedHashMap<>(item);
                    other.compute(field.name(), (key, old) -> value.isEmpty() ? null : value);
                    return other;
                });
    }

    private static Map<String, Object> absent(TypeRecord type, Map<String, Object> item) {
        Map<String, Object> other = new LinkedHashMap<>(item);
        type.fields().stream().filter(field -> !field.canBeWithAbsent()).forEach(field -> other.remove(field.name()));
        other.put("absent", "yes");
        return other;
    }

    /** Empty if the item is invalid, or has a field without effect. */
    private static List<Resource> declared(TypeRecord type, Map<String, Object> item, ModuleContent files) {
        Map<String, Value> fields = new HashMap<>();
        item.forEach((key, value) -> fields.put(key, Scalar.text(value.toString(), Origin.file(""))));
        List<DeclaredResource> resources = new ArrayList<>();
        new ResourceList(NODE, files, resources, new Problems(), null, Set.of())
                .add(type, null, fields.remove(type.name()), fields, Optional.empty(), List.of(), false);
        boolean idle = resources.stream()
                .anyMatch(one -> !ItemFields.warnings(one.fields()).isEmpty());
        return idle
                ? List.of()
                : resources.stream().map(DeclaredResource::resource).toList();
    }
}
