package dev.suil.internal.workspace;

import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.internal.workspace.phase.PhaseReader;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code data/common.yaml}: the settings of the whole workspace.
 *
 * @param layer its {@code deployment}, the lowest layer
 * @param modules the modules applied to every node
 * @param phases the phases in order
 * @param exports the exports by name
 * @param lookups which nodes lookups search, unless a run sets this itself; null if the file does not say
 * @param nixPlan the file of the deploy plan that Nix evaluates, relative to the workspace; null for none
 * @param environmentLabel the label that divides the workspace into environments; null for none
 */
public record CommonFile(
        Layer layer,
        Hierarchy hierarchy,
        ModuleNames modules,
        List<PhaseDefinition> phases,
        Map<String, Value> exports,
        Run.@Nullable Scope lookups,
        @Nullable Scalar nixPlan,
        @Nullable Scalar environmentLabel) {

    /** The file's path in the workspace. */
    public static final String FILE = "data/common.yaml";

    /** The allowed keys. */
    public static final List<String> KEYS = List.of(
            "deployment",
            "hierarchy",
            "modules",
            "phases",
            "exports",
            "lookups",
            Edition.KEY,
            "nix_plan",
            "environment_label",
            SecretSyntaxKey.NAME);

    /**
     * Reads the file. Reports problems and returns null if it is missing or cannot be used to locate nodes and roles.
     */
    public static @Nullable CommonFile read(WorkspaceFiles files, Problems problems) {
        ReadFile read = files.common();
        if (read == null) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_MISSING_FILE,
                            Origin.file(FILE),
                            Messages.text("CommonFile.notWorkspace"))
                    .withHint(Messages.text("CommonFile.notWorkspaceHint")));
            return null;
        }
        problems.addAll(read.problems());
        Entries<? extends Written> entries = Contents.entries(read.root());
        if (entries == null) {
            return null;
        }
        ArrayEntries.Builder<Written> own = new ArrayEntries.Builder<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!KEYS.contains(entries.key(i))) {
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_UNKNOWN_KEY,
                                entries.keyOrigin(i),
                                Messages.text("CommonFile.unknownKey", entries.key(i)))
                        .withPath(KeyPath.of(entries.key(i)))
                        .withHint(Messages.text("CommonFile.moduleDataHint", Suggest.hint(entries.key(i), KEYS))));
            } else if (entries.key(i).equals("deployment")) {
                own.add("deployment", entries.keyOrigin(i), entries.value(i));
            }
        }
        Hierarchy hierarchy = hierarchy(entries.get("hierarchy"), problems);
        ModuleNames modules = ModuleNames.read(entries.get("modules"), KeyPath.of("modules"), problems);
        List<PhaseDefinition> phases = PhaseReader.read(entries.get("phases"), problems);
        Map<String, Value> exports = new LinkedHashMap<>(exports(entries.get("exports"), problems));
        Scalar nixPlan = nixPlan(entries.get("nix_plan"), problems);
        if (nixPlan != null) {
            Origin place = nixPlan.origin();
            exports.putIfAbsent(
                    "infra",
                    new Mapping(
                            new ArrayEntries.Builder<Value>()
                                    .add("nix", place, nixPlan)
                                    .build(),
                            place));
        }
        Run.Scope lookups = lookups(entries.get("lookups"), problems);
        Scalar environmentLabel = environmentLabel(entries.get("environment_label"), problems);
        Edition.read(entries.get(Edition.KEY), problems);
        SecretSyntaxKey.read(entries.get(SecretSyntaxKey.NAME), problems);
        // If there are no problems, deployment is checked for each node, after it was merged with other layers.
        if (!problems.isEmpty() && entries.get("deployment") instanceof Mapping deployment) {
            problems.addAll(DeploymentReader.check(deployment));
        }
        return hierarchy == null
                ? null
                : new CommonFile(
                        new Layer(FILE, own.build(), List.of()),
                        hierarchy,
                        modules,
                        phases,
                        exports,
                        lookups,
                        nixPlan,
                        environmentLabel);
    }

    private static @Nullable Scalar environmentLabel(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return null;
        } else if (value instanceof Scalar name && Names.isName(name.text())) {
            return name;
        }
        problems.add(
                Problem.of(ProblemCode.WORKSPACE_BAD_VALUE, value.origin(), Messages.text("CommonFile.invalidLabel"))
                        .withPath(KeyPath.of("environment_label"))
                        .withHint(Messages.text("CommonFile.labelHint")));
        return null;
    }

    private static @Nullable Scalar nixPlan(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return null;
        } else if (value instanceof Scalar file && Names.isFilePath(file.text())) {
            return file;
        }
        problems.add(
                Problem.of(ProblemCode.WORKSPACE_BAD_VALUE, value.origin(), Messages.text("CommonFile.invalidNixPlan"))
                        .withPath(KeyPath.of("nix_plan"))
                        .withHint(Messages.text("CommonFile.nixPlanHint")));
        return null;
    }

    private static Run.@Nullable Scope lookups(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return null;
        }
        String word = value instanceof Scalar scalar ? scalar.text() : Kinds.one(value);
        return Run.Scope.parse(word).orElseGet(() -> {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_BAD_VALUE,
                            value.origin(),
                            Messages.text("CommonFile.invalidScope", word))
                    .withPath(KeyPath.of("lookups"))
                    .withHint(Messages.text("CommonFile.scopeHint")));
            return Run.Scope.RUN;
        });
    }

    private static @Nullable Hierarchy hierarchy(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return Hierarchy.standard(FILE);
        }
        if (!(value instanceof Sequence sequence)) {
            problems.add(Problem.of(
                            ProblemCode.WORKSPACE_HIERARCHY,
                            value.origin(),
                            Messages.text("CommonFile.invalidHierarchy", Kinds.one(value)))
                    .withPath(KeyPath.of("hierarchy")));
            return null;
        }
        List<Scalar> texts = new ArrayList<>();
        boolean refused = false;
        for (Value item : sequence.items()) {
            if (item instanceof Scalar scalar && !scalar.isNull()) {
                texts.add(scalar);
            } else {
                refused = true;
                problems.add(Problem.of(
                                ProblemCode.WORKSPACE_HIERARCHY,
                                item.origin(),
                                Messages.text("CommonFile.invalidPattern", Kinds.one(item)))
                        .withPath(KeyPath.of("hierarchy"))
                        .withHint(Messages.text("CommonFile.quotePatternHint")));
            }
        }
        Hierarchy hierarchy = Hierarchy.read(texts, sequence.origin(), problems).orElse(null);
        return refused ? null : hierarchy;
    }

    /** The file of an export that Nix evaluates, relative to the workspace; empty for any other export. */
    public static Optional<Scalar> nixFile(Value export) {
        return export instanceof Mapping mapping
                        && mapping.entries().size() == 1
                        && mapping.entries().get("nix") instanceof Scalar file
                        && !file.isNull()
                        && Names.isFilePath(file.text())
                ? Optional.of(file)
                : Optional.empty();
    }

    private static Map<String, Value> exports(@Nullable Written value, Problems problems) {
        if (value == null || value instanceof Scalar scalar && scalar.isNull()) {
            return Map.of();
        }
        Map<String, Value> exports = new LinkedHashMap<>();
        if (!(value instanceof Mapping mapping)) {
            problems.add(Problem.of(
                            ProblemCode.EXPORT_BAD,
                            value.origin(),
                            Messages.text("CommonFile.invalidExports", Kinds.one(value)))
                    .withPath(KeyPath.of("exports")));
            return exports;
        }
        for (int i = 0; i < mapping.entries().size(); i++) {
            Value expression = mapping.entries().value(i);
            if (expression instanceof Scalar scalar && !scalar.isNull()
                    || nixFile(expression).isPresent()) {
                exports.put(mapping.entries().key(i), expression);
            } else {
                problems.add(Problem.of(
                                ProblemCode.EXPORT_BAD,
                                expression.origin(),
                                Messages.text("CommonFile.invalidExport", Kinds.one(expression)))
                        .withPath(KeyPath.of("exports", mapping.entries().key(i))));
            }
        }
        return exports;
    }

    /** Whether {@code folder} has this file, and so is a workspace. */
    public static boolean existsIn(Path folder) {
        return YamlFiles.exists(folder, FILE);
    }
}
