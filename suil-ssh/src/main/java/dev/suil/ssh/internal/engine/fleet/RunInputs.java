package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.KeyPath;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.CheckedRuns;
import dev.suil.internal.validate.ModuleChecks;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.settings.RunSetup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes the inputs for a run. Every method throws a {@link dev.suil.SuilException} if the workspace's data is
 * invalid.
 */
public interface RunInputs {

    /** Returns inputs computed from {@code workspace}. */
    static RunInputs of(OpenWorkspace workspace) {
        return new WorkspaceInputs(workspace, false);
    }

    /** Returns inputs that load the modules as {@code run} needs them. */
    default RunInputs loadingFor(Run run) {
        return this;
    }

    /** The folders, threads and secrets of the workspace. */
    Surroundings surroundings();

    /** The files that the run is computed from. */
    Revision revision();

    /** Reads all that the run may need later, so that an edit cannot stop it halfway. */
    void secure();

    /** The age keys of {@code settings}, and the secrets that are not in the data. */
    default Identities identities(RunSetup settings) {
        return surroundings().identities(settings.ageKeys());
    }

    /**
     * Resolves the run.
     *
     * @param probed the OS detected in this run, by node; it overrides the cached OS
     */
    Directory resolve(Run run, Map<String, OsFacts> probed);

    /**
     * Resolves the run while the OS of some nodes is unknown, allowing empty lookups. The result is enough to connect.
     */
    Directory provisional(Run run, Map<String, OsFacts> probed);

    /** The nodes in the run that suil can connect to, even if their other data is invalid. */
    Directory reachable(Run run);

    /** Returns all nodes in the workspace, with the run's overrides. A build gets them for any selection. */
    Directory whole(Run run, Map<String, OsFacts> probed);

    /**
     * Checks the modules that are not evaluated before connecting: those listed only in modules.yaml, and those on
     * nodes with an unknown OS. Loads no Java code.
     */
    List<Problem> check(Directory directory);

    /** All errors in the run's data and modules that can be found without a host. */
    List<Problem> problems(Run run);

    /** Checks the settings against the nodes of the run. */
    default List<Problem> problems(RunSetup settings, Directory directory) {
        return new SettingsCheck(settings).problems(directory);
    }

    /** Returns the connection settings for {@code node}. */
    Deployment deployment(Node node);

    /** Loads each module's code, keyed by module name. Modules without code are left out. */
    Map<String, LoadedModule> load(Collection<String> modules);

    /** Like {@link #load}, but skips modules that cannot be loaded. {@link #problems} reports these. */
    Map<String, LoadedModule> loadCorrect(Collection<String> modules);

    record WorkspaceInputs(OpenWorkspace opened, boolean job) implements RunInputs {

        private LayeredWorkspace layered() {
            return WorkspaceFacade.layered(opened);
        }

        @Override
        public RunInputs loadingFor(Run run) {
            return new WorkspaceInputs(opened, run.job() != null);
        }

        @Override
        public Surroundings surroundings() {
            return layered().surroundings();
        }

        @Override
        public Revision revision() {
            return layered().data().revision();
        }

        @Override
        public void secure() {
            layered().secure();
        }

        @Override
        public Directory resolve(Run run, Map<String, OsFacts> probed) {
            return hosts(layered().resolve(run, probed));
        }

        @Override
        public Directory provisional(Run run, Map<String, OsFacts> probed) {
            return hosts(selected(layered().resolveProvisionally(run, probed)));
        }

        @Override
        public Directory reachable(Run run) {
            return hosts(selected(layered().resolveForReading(run, KeyPath.of("deployment"))));
        }

        /** Evaluates the run's condition for nodes with an unknown OS too, as {@link #resolve} does. */
        private static Directory selected(Directory all) {
            @Nullable Predicate<? super Node> where = all.run().where();
            if (where == null) {
                return all;
            }
            List<Node> nodes = all.nodes().stream()
                    .filter(node -> !node.provisional() || where.test(node))
                    .toList();
            return ResolvedRun.of(all).with(nodes, all.problems());
        }

        /** Filters out data-only nodes. */
        private static Directory hosts(Directory all) {
            List<Node> hosts =
                    all.nodes().stream().filter(DeploymentReader::hasHost).toList();
            if (hosts.size() == all.nodes().size()) {
                return all;
            } else if (hosts.isEmpty()
                    && all.run().shard() == null
                    && all.problems().isEmpty()) {
                throw Rejections.of(
                        ProblemCode.SELECTOR_NOTHING,
                        Messages.text("Connectors.noHost", all.nodes().get(0).name()),
                        Messages.text("Connectors.selectHost"));
            }
            return ResolvedRun.of(all).with(hosts, all.problems());
        }

        @Override
        public Directory whole(Run run, Map<String, OsFacts> probed) {
            Run all = Run.all().scope(Run.Scope.WORKSPACE).phases(run.phases()).job(run.job());
            for (String assignment : run.overrides()) {
                all = all.set(assignment);
            }
            return ModuleSchemas.typed(layered(), layered().resolve(all, probed));
        }

        @Override
        public List<Problem> check(Directory directory) {
            boolean declared = directory.nodes().stream().noneMatch(Node::provisional)
                    && CheckedData.modules(directory)
                            .containsAll(layered().moduleHomes().modules().all().keySet());
            return declared
                    ? List.of()
                    : CheckedRuns.check(layered(), directory).problems();
        }

        @Override
        public List<Problem> problems(Run run) {
            Directory directory = layered().resolveForReading(run, KeyPath.ROOT);
            return ModuleChecks.load(layered(), directory, true)
                    .check(directory)
                    .problems();
        }

        @Override
        public List<Problem> problems(RunSetup settings, Directory directory) {
            return new SettingsCheck(settings).problems(opened, directory);
        }

        @Override
        public Deployment deployment(Node node) {
            return DeploymentReader.read(node.name(), node.deployment(), opened.root());
        }

        @Override
        public Map<String, LoadedModule> load(Collection<String> modules) {
            return new ModuleLoader(layered()).forJob(job).loadAll(modules);
        }

        @Override
        public Map<String, LoadedModule> loadCorrect(Collection<String> modules) {
            return new ModuleLoader(layered()).forJob(job).load(modules, true).correct();
        }
    }
}
