package dev.suil.internal.open;

import dev.suil.Directory;
import dev.suil.Explanation;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Shell;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.internal.files.CheckoutGaps;
import dev.suil.internal.files.GitFromFiles;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.CheckResult;
import dev.suil.internal.validate.CheckedRuns;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.validate.WholeWorkspace;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.Names;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link OpenWorkspace}. */
public final class WorkspaceFacade implements OpenWorkspace {

    private final LayeredWorkspace layered;

    public WorkspaceFacade(LayeredWorkspace layered) {
        this.layered = layered;
    }

    /** The data of {@code workspace}, for the packages below this one. */
    public static LayeredWorkspace layered(OpenWorkspace workspace) {
        if (workspace instanceof WorkspaceFacade own) {
            return own.layered;
        }
        throw new IllegalArgumentException(
                Messages.text("WorkspaceFacade.foreign", workspace.getClass().getName()));
    }

    @Override
    public Path state() {
        return layered.surroundings().state();
    }

    @Override
    public Directory typed(Directory directory) {
        return ModuleSchemas.typed(layered, directory);
    }

    @Override
    public Node reveal(Node node, @Nullable String... ageKeys) {
        return ResolvedNode.of(node).revealedBy(revealer(ageKeys));
    }

    @Override
    public String reveal(Secret secret, @Nullable String... ageKeys) {
        return revealer(ageKeys).forProgram(secret);
    }

    private Revealer revealer(@Nullable String @Nullable [] ageKeys) {
        List<String> keys = new ArrayList<>();
        for (String key : ageKeys == null ? new String[0] : ageKeys) {
            if (key != null) {
                keys.add(key);
            }
        }
        return new Revealer(layered.surroundings().identities(keys));
    }

    @Override
    public Checked check() {
        Checked checked = checkFiles();
        GitFromFiles git = new GitFromFiles();
        CheckoutGaps gaps = new CheckoutGaps(layered.data().revision(), git);
        List<Problem> problems = checked.problems();
        try {
            gaps.require();
        } catch (SuilException e) {
            problems = e.problems(); // a gap may be the cause of the other errors
        }
        return new CheckResult(
                checked.nodes(),
                checked.modules(),
                Stream.concat(checked.unchecked().stream(), git.unchecked().stream())
                        .toList(),
                problems,
                Stream.concat(gaps.warnings().stream(), checked.warnings().stream())
                        .toList());
    }

    /** Like {@link #check}, without the state of the Git checkout. */
    public Checked checkFiles() {
        Checked all = WholeWorkspace.check(layered).all();
        if (layered.surroundings().sources().isEmpty() || all.warnings().isEmpty()) {
            return all;
        }
        List<Problem> warnings = forProgram(all.warnings(), layered.resolveForReading(Run.all(), KeyPath.ROOT));
        return new CheckResult(all.nodes(), all.modules(), all.unchecked(), all.problems(), warnings);
    }

    @Override
    public Directory resolve(Run run) {
        return resolve(run, Map.of());
    }

    /** The implementation of {@link dev.suil.Suil#preview}. */
    public static Directory preview(OpenWorkspace workspace, Run run) {
        LayeredWorkspace layered = layered(workspace);
        Directory directory = CheckedRuns.check(layered, layered.resolveForReading(run, KeyPath.ROOT));
        return withWarnings(layered, directory, directory.warnings());
    }

    /** Resolves the nodes that have no problems at {@code path}, with the warnings about the module of that path. */
    public static Directory preview(OpenWorkspace workspace, Run run, KeyPath path) {
        LayeredWorkspace layered = layered(workspace);
        return RunChecks.forReading(layered, layered.resolveForReading(run, path), path);
    }

    private static Directory withWarnings(LayeredWorkspace layered, Directory directory, List<Problem> warnings) {
        List<Problem> all = new ArrayList<>(warnings);
        layered.unknownPhases(directory.run()).ifPresent(all::add);
        return ResolvedRun.of(directory).withWarnings(all);
    }

    /** If no module has code, the program reads the data itself. So no key is unused, unless it has a dot or misspells a module. */
    private List<Problem> forProgram(List<Problem> warnings, Directory directory) {
        ModuleHomes homes = layered.moduleHomes();
        Set<String> modules = new HashSet<>();
        directory.nodes().forEach(node -> modules.addAll(node.moduleNames()));
        if (homes.modules().present()
                || !homes.code().isEmpty()
                || layered.data().layers().files().names("modules").stream().anyMatch(Names::isModule)
                || homes.implied().stream().anyMatch(modules::contains)) {
            return warnings;
        }
        return warnings.stream()
                .filter(warning -> warning.code() != ProblemCode.MODULE_DATA_ONLY)
                .filter(warning -> warning.code() != ProblemCode.WORKSPACE_UNUSED_KEY
                        || warning.path() == null
                        || warning.path().segments().size() != 1
                        || warning.path().segments().get(0).contains(".")
                        || Suggest.nearest(warning.path().toString(), modules).isPresent())
                .toList();
    }

    @Override
    public NodePlan plan(Run run, String node, Shell shell, List<String> ageKeys) throws IOException {
        layered.surroundings().systems().requireNone();
        return new ShellPlanner(layered, shell)
                .plan(run, node, layered.surroundings().identities(ageKeys));
    }

    @Override
    public OpenWorkspace refresh() {
        LayeredWorkspace now = layered.refresh();
        return now == layered ? this : new WorkspaceFacade(now);
    }

    @Override
    public Path root() {
        return layered.root();
    }

    @Override
    public Directory resolve(Run run, Map<String, OsFacts> probed) {
        if (!probed.isEmpty()) {
            List<String> nodes = layered.nodeNames();
            Set<String> unknown = new TreeSet<>(probed.keySet());
            nodes.forEach(unknown::remove);
            SuilException.throwIfAny(unknown.stream()
                    .map(name -> Problem.of(
                                    ProblemCode.SELECTOR_NOTHING,
                                    null,
                                    Messages.text("WorkspaceFacade.unknownNode", name))
                            .withHint(Suggest.hint(name, nodes)))
                    .toList());
        }
        Directory directory = layered.resolve(run, probed);
        List<Problem> warnings = directory.warnings();
        return withWarnings(layered, directory, warnings.isEmpty() ? warnings : forProgram(warnings, directory));
    }

    @Override
    public Directory resolveProvisionally(Run run) {
        return layered.resolveProvisionally(run, Map.of());
    }

    @Override
    public List<String> roles() {
        return layered.roles();
    }

    @Override
    public Explanation explain(Run run, KeyPath path) {
        return layered.explain(run, path);
    }

    @Override
    public String toString() {
        return "OpenWorkspace[" + root() + "]";
    }
}
