package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.NodeReferences.Resolved;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.SeenNode;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node whose files are read, but whose lookups are not expanded. Its layers are merged when first needed. So a node
 * that is only listed costs nothing until a lookup reads it.
 */
public final class LoadedNode implements SeenNode {

    private final NodeFiles files;
    private final Environments environments;
    private final FactFiles facts;
    private final List<String> factFolders;
    private final List<Problem> problems;
    private final @Nullable Supplier<Resolved> merging;
    private volatile @Nullable Resolved resolved;

    /**
     * @param factFolders those below {@code facts} that serve it, the preferred one first
     * @param problems the problems found in its files, its OS and its modules
     * @param merging merges its layers; null if its files have errors that prevent merging
     */
    LoadedNode(
            NodeFiles files,
            Environments environments,
            FactFiles facts,
            List<String> factFolders,
            List<Problem> problems,
            @Nullable Supplier<Resolved> merging) {
        this.files = files;
        this.environments = environments;
        this.facts = facts;
        this.factFolders = factFolders;
        this.problems = List.copyOf(problems);
        this.merging = merging;
    }

    public NodeFiles files() {
        return files;
    }

    @Override
    public String name() {
        return files.name();
    }

    @Override
    public String role() {
        return files.role();
    }

    @Override
    public boolean mayHaveRole(String role) {
        return SeenNode.super.mayHaveRole(role) || merging == null && isMisspelt(role(), role);
    }

    /** For a name that exists nowhere, so that any one edit is a sign. */
    private static boolean isMisspelt(String written, String meant) {
        return NameTypos.isSlip(written, meant) || NameTypos.isOneEdit(written, meant);
    }

    public Map<String, String> labels() {
        return files.labels();
    }

    @Override
    public Environments environments() {
        return environments;
    }

    @Override
    public boolean mayHave(Map<String, String> labels) {
        return labels.isEmpty()
                || merging == null
                || labels.entrySet().stream()
                        .allMatch(label ->
                                LabelMap.values(labels(), label.getKey()).contains(label.getValue()));
    }

    @Override
    public Optional<SuppliedFact> fact(KeyPath path) {
        if (merging == null
                || Contents.child(data().get("deployment"), "connector") instanceof Scalar connector
                        && connector.text().equalsIgnoreCase("none")) {
            return Optional.empty();
        }
        String owner = path.segments().get(0);
        return owner.equals(FactFiles.HOST)
                ? Optional.of(facts.ofHost(name(), factFolders, path))
                : modules().stream()
                        .filter(module -> module.name().equals(owner))
                        .findFirst()
                        .map(module -> facts.ofModule(name(), factFolders, module.code(), path));
    }

    /** The folder below {@code facts} with the node's host facts. */
    String factsFolder() {
        return factFolders.size() == 1
                ? name()
                : factFolders.stream().filter(facts::hasHostFacts).findFirst().orElse(name());
    }

    public @Nullable OsFacts os() {
        return files.os();
    }

    /** The node's modules, in run order. */
    public List<NodeModule> modules() {
        return files.modules();
    }

    /** All of the node's problems, except lookup problems. */
    public List<Problem> problems() {
        List<Problem> all = new ArrayList<>(problems);
        merged().problems().forEach(problem -> all.add(isOfMerging(problem) ? problem.withNode(name()) : problem));
        return all;
    }

    /** Whether merging caused the problem. Other problems belong to a file, and are the same for every node. */
    private static boolean isOfMerging(Problem problem) {
        return problem.code().id().startsWith("merge.");
    }

    public Merged merged() {
        return resolved().merged();
    }

    /** Whether {@code problem} is about a reference to a value that the node may have once its OS is known. */
    boolean waitsForOs(Problem problem) {
        return resolved().untilOs().contains(problem);
    }

    @Override
    public boolean waitsForOs(KeyPath field) {
        return resolved().untilOs().stream().anyMatch(problem -> concerns(problem, field));
    }

    private Resolved resolved() {
        Resolved known = resolved;
        if (known == null) {
            known = merging == null ? new Resolved(Merged.nothing()) : merging.get();
            resolved = known;
        }
        return known;
    }

    @Override
    public Entries<Written> data() {
        return merged().data();
    }

    @Override
    public boolean provisional() {
        return files.os() == null;
    }

    @Override
    public List<Problem> problems(KeyPath field) {
        List<Problem> elsewhere = resolved().elsewhere();
        return problems.isEmpty() && merged().problems().isEmpty() && elsewhere.isEmpty()
                ? List.of()
                : Stream.concat(problems().stream(), elsewhere.stream())
                        .filter(problem -> !waitsForOs(problem)) // like any other value from an OS layer
                        .filter(problem -> merging == null || concerns(problem, field) || hidesDefaults(problem, field))
                        .toList();
    }

    /** Whether the node lacks the module of {@code field} because its name is misspelt in a list. */
    private boolean hidesDefaults(Problem problem, KeyPath field) {
        return (problem.code() == ProblemCode.MODULE_UNKNOWN || problem.code() == ProblemCode.MODULE_MISSING)
                && modules().stream()
                        .anyMatch(module ->
                                isMisspelt(module.name(), field.segments().get(0)));
    }

    /** A problem without a path means that a whole file could not be read, and the field may be in it. */
    private static boolean concerns(Problem problem, KeyPath field) {
        KeyPath path = problem.path();
        return path == null || path.isPrefixOf(field) || field.isPrefixOf(path);
    }
}
