package dev.suil.internal.module;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.GivenVariables;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.syntax.VariableUse;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The names that strings, expressions and templates of a module can use: the keys of its configuration, {@code node},
 * {@code os}, {@code host} and {@code facts}, and in an {@code each} also {@code item} and {@code key}. {@link GivenVariables} decides between such a name and a key of the data.
 *
 * @param keys the keys that the configuration may have
 * @param schema the schema of the configuration; null for none
 * @param rules how the values are treated
 * @param formatTwo gives the values the meanings of format 2; null for those of today
 */
public record ModuleScope(
        Set<String> keys,
        @Nullable ConfigSchema schema,
        RenderRules rules,
        @Nullable FormatTwoValues formatTwo) {

    /** The schema keywords whose subschemas apply to the same value as the parent schema. */
    private static final List<String> PARTS = List.of("allOf", "anyOf", "oneOf", "if", "then", "else");

    /** The maximum number of references to follow. A limit is needed because a schema may refer to itself. */
    private static final int MOST_REFERENCES = 8;

    /** The names that exist only inside an {@code each}. */
    public static final List<String> OF_EACH = List.of("item", "key");

    public static final String FACTS = "facts";

    /** The built-in names. */
    public static final Set<String> RESERVED = VariableUse.BUILT_IN_NAMES;

    private static final Map<String, Map<String, String>> ALWAYS = always();

    private static final VariableNames KNOWN = known();

    private static Map<String, Map<String, String>> always() {
        Map<String, Map<String, String>> names = new LinkedHashMap<>();
        Map<String, String> node = new LinkedHashMap<>();
        node.put("name", Messages.text("ModuleScope.nodeName"));
        node.put("role", Messages.text("ModuleScope.role"));
        node.put("labels", Messages.text("ModuleScope.labels"));
        names.put("node", node);
        Map<String, String> os = new LinkedHashMap<>();
        os.put("family", "`debian`, `redhat`, `suse`, `alpine`, ...");
        os.put("release", Messages.text("ModuleScope.release"));
        os.put("distribution", "`debian`, `ubuntu`, `rocky`, ...");
        os.put("codename", Messages.text("ModuleScope.codename"));
        os.put("arch", Messages.text("ModuleScope.architecture"));
        names.put("os", os);
        names.put("host", HostFacts.described());
        return names;
    }

    private static VariableNames known() {
        VariableNames known = new VariableNames(Map.of());
        for (Map.Entry<String, Map<String, String>> name : ALWAYS.entrySet()) {
            known = known.with(name.getKey(), name.getValue().keySet());
        }
        return known;
    }

    /** A description of each name that every module has, such as {@code os.family}, for the documentation. */
    static Map<String, String> described() {
        Map<String, String> described = new LinkedHashMap<>();
        ALWAYS.forEach((name, parts) -> parts.forEach((part, what) -> described.put(name + "." + part, what)));
        described.put("facts.NAME", Messages.text("ModuleScope.fact"));
        described.put("item", Messages.text("ModuleScope.item"));
        described.put("key", Messages.text("ModuleScope.key"));
        return described;
    }

    /** The names that can be used with {@code configuration}, outside an {@code each}. */
    public VariableNames names(Mapping configuration) {
        Set<String> all = new LinkedHashSet<>(keys);
        all.addAll(configuration.entries().keys());
        return KNOWN.without(all).with(all);
    }

    /**
     * The values of the names on a node.
     *
     * @param names all known names
     * @param facts the facts that the module asks for; null if they are not known yet
     * @param reveal returns the string to use for a secret
     */
    public Variables variables(
            VariableNames names,
            Mapping configuration,
            NodeContext node,
            @Nullable Map<String, @Nullable Object> facts,
            Function<Secret, String> reveal) {
        OfflineHost offline = OfflineHost.of(node);
        if (offline != null) {
            offline.reads().configured(configuration);
        }
        return Variables.of(names.with(OF_EACH), secret -> values(configuration, node, facts, secret), reveal)
                .with(offline == null ? rules : rules.recording(offline.reads()));
    }

    /** The values of the names on a node, for a module that asks for no facts by name. */
    public Variables variables(Mapping configuration, NodeContext node, Function<Secret, String> reveal) {
        return variables(names(configuration), configuration, node, null, reveal);
    }

    private Map<String, @Nullable Object> values(
            Mapping configuration,
            NodeContext node,
            @Nullable Map<String, @Nullable Object> facts,
            Function<Secret, String> reveal) {
        TemplateValues converter = new TemplateValues(reveal, OfflineHost.of(node) != null);
        Map<String, @Nullable Object> values = new HashMap<>();
        GivenVariables.addTo(
                values,
                meantMapping(
                        schema == null ? converter.of(configuration) : schema.completed(configuration, converter)));
        values.put("node", meant(TemplateValues.node(node.name(), node.role(), node.labels())));
        values.put("os", meant(TemplateValues.os(node.os().asMap())));
        values.put(
                "host",
                HostFacts.forTemplates(
                        node.host() instanceof OfflineHost offline ? offline.withUnknowns() : node.host()));
        if (facts != null && !(facts.isEmpty() && values.containsKey(FACTS))) {
            values.put(FACTS, meant(facts));
        }
        return values;
    }
    /** {@code value} with the meanings of this scope. */
    public @Nullable Object meant(@Nullable Object value) {
        return formatTwo == null ? value : formatTwo.of(value);
    }

    @SuppressWarnings("unchecked") // the copy of a mapping is a mapping
    private Map<String, @Nullable Object> meantMapping(Map<String, @Nullable Object> mapping) {
        return (Map<String, @Nullable Object>) Objects.requireNonNull(meant(mapping));
    }

    public ModuleScope with(RenderRules other) {
        return new ModuleScope(keys, schema, other, formatTwo);
    }

    public ModuleScope with(FormatTwoValues earlier) {
        return new ModuleScope(keys, schema, rules.inFormatTwo(), earlier);
    }

    public static Set<String> configurationKeys(ModuleFolder folder, Optional<ConfigSchema> schema) throws IOException {
        Set<String> keys = new TreeSet<>();
        schema.ifPresent(known -> add(known.tree(), known.tree(), keys, MOST_REFERENCES));
        for (String file : folder.names("data")) {
            Optional<byte[]> bytes = YamlFiles.isYaml(file) ? folder.read("data", file) : Optional.empty();
            if (bytes.isPresent()) {
                @Nullable Written root = YamlReader.readLayer(bytes.get(), file).root();
                add(below(root, folder.name()), keys);
            }
        }
        return keys;
    }

    private static @Nullable Written below(@Nullable Written value, String key) {
        @Nullable Entries<? extends Written> entries = Contents.entries(value);
        return entries == null ? null : entries.get(key);
    }

    private static void add(@Nullable Written configuration, Set<String> keys) {
        @Nullable Entries<? extends Written> entries = Contents.entries(configuration);
        if (entries != null) {
            keys.addAll(entries.keys());
        }
    }

    private static void add(JsonNode root, JsonNode schema, Set<String> keys, int depth) {
        schema.path("properties").fieldNames().forEachRemaining(keys::add);
        String reference = schema.path("$ref").asText("");
        if (reference.startsWith("#/") && depth > 0) {
            add(root, root.at(reference.substring(1)), keys, depth - 1);
        }
        for (String part : PARTS) {
            JsonNode below = schema.path(part);
            if (below.isArray()) {
                below.forEach(one -> add(root, one, keys, depth));
            } else if (below.isObject()) {
                add(root, below, keys, depth);
            }
        }
    }
}
