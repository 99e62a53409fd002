package dev.suil.internal.module;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.RequiredLibrary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the {@code schema.yaml} of modules. */
public final class ModuleSchemas {

    private ModuleSchemas() {}

    /**
     * The schemas of {@code modules}, by name. Modules that have no schema or are not installed are left out.
     *
     * @throws SuilException if a schema is invalid
     */
    public static Map<String, JsonNode> read(LayeredWorkspace workspace, Collection<String> modules) {
        ModuleHomes homes = workspace.moduleHomes();
        Problems problems = new Problems();
        Map<String, JsonNode> schemas = new LinkedHashMap<>();
        for (String module : modules) {
            Optional<ModuleFolder> folder = homes.find(module, new Problems()).map(ModuleFolder::of);
            if (folder.isPresent()) {
                read(folder.get(), problems).ifPresent(schema -> schemas.put(module, schema.tree()));
            }
        }
        SuilException.throwIfAny(problems.list());
        return schemas;
    }

    /**
     * Returns the given {@link Directory} with JSON types: a word such as {@code no} becomes a boolean if the module's
     * schema requires one. A schema is read only if its module's data has such words.
     */
    public static Directory typed(LayeredWorkspace workspace, Directory directory) {
        Map<String, Optional<ConfigSchema>> schemas = new HashMap<>();
        List<Node> nodes = new ArrayList<>();
        IdentityHashMap<Value, Boolean> known = new IdentityHashMap<>();
        Map<String, IdentityHashMap<Mapping, Mapping>> done = new HashMap<>();
        for (Node node : directory.nodes()) {
            nodes.add(ResolvedNode.of(node)
                    .with((module, configuration) -> hasWord(configuration, known)
                            ? schemas.computeIfAbsent(
                                            module,
                                            name -> workspace
                                                    .moduleHomes()
                                                    .find(name, new Problems())
                                                    .flatMap(home -> read(ModuleFolder.of(home), new Problems())))
                                    .map(schema -> done.computeIfAbsent(module, name -> new IdentityHashMap<>())
                                            .computeIfAbsent(configuration, schema::typed))
                                    .orElse(configuration)
                            : configuration));
        }
        return ResolvedRun.of(directory).with(nodes, directory.problems());
    }

    /** @param known the answers for lists and mappings, most of which many nodes share */
    private static boolean hasWord(Value value, IdentityHashMap<Value, Boolean> known) {
        if (value instanceof Scalar scalar) {
            return scalar.type() == Scalar.Type.TEXT && Truth.ofWord(scalar.text()) != null;
        }
        Boolean earlier = known.get(value);
        if (earlier != null) {
            return earlier;
        }
        boolean has = false;
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size() && !has; i++) {
                has = hasWord(mapping.entries().value(i), known);
            }
        } else if (value instanceof Sequence sequence) {
            for (int i = 0; i < sequence.items().size() && !has; i++) {
                has = hasWord(sequence.items().get(i), known);
            }
        }
        known.put(value, has);
        return has;
    }

    private static Optional<ConfigSchema> read(ModuleFolder folder, Problems problems) {
        Origin place = folder.place(ConfigSchema.FILE);
        try {
            return folder.read(".", ConfigSchema.FILE)
                    .flatMap(bytes -> RequiredLibrary.VALIDATOR.using(
                            () -> ConfigSchema.read(folder.name(), bytes, place.file(), folder.ready(), problems)));
        } catch (IOException e) {
            problems.add(Problem.of(
                    ProblemCode.WORKSPACE_UNREADABLE,
                    place,
                    Messages.text("ModuleSchemas.unreadable", e.getMessage())));
            return Optional.empty();
        }
    }
}
