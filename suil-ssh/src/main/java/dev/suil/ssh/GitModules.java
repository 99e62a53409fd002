package dev.suil.ssh;

import dev.suil.SuilException;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.git.AutoUpdate;
import dev.suil.ssh.internal.git.Installation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Installs and updates the Git modules in a workspace's {@code modules.yaml}, with the {@code git} program. Immutable.
 *
 * <pre>{@code
 * SuilException.throwIfAny(GitModules.of(folder).install().problems());
 * OpenWorkspace workspace = Suil.open(folder);
 * }</pre>
 */
public final class GitModules {

    private final Path workspace;
    private final Path cache;
    private final Map<String, String> environment;

    /**
     * An installed module.
     *
     * @param commit the commit of its version
     * @param fresh whether it was cloned just now
     */
    public record Installed(String name, String url, String version, String commit, boolean fresh) {}

    /**
     * The result of {@link #install}.
     *
     * @param installed the modules that are installed now
     * @param problems the errors for the other modules, including repositories that cannot be reached
     * @param warnings the modules without a pinned commit, whose tag could be moved to different code
     */
    public record InstallResult(List<Installed> installed, List<Problem> problems, List<Problem> warnings) {
        public InstallResult {
            installed = List.copyOf(installed);
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * An updated module.
     *
     * @param commit the commit of the new version
     */
    public record Moved(String name, String from, String to, String commit) {}

    /**
     * The result of {@link #update}.
     *
     * @param moved the modules that have a new version in {@code modules.yaml}
     * @param problems the errors that prevented the update
     */
    public record UpdateResult(List<Moved> moved, List<Problem> problems) {
        public UpdateResult {
            moved = List.copyOf(moved);
            problems = List.copyOf(problems);
        }
    }

    private GitModules(Path workspace, Path cache, Map<String, String> environment) {
        this.workspace = workspace;
        this.cache = cache;
        this.environment = Map.copyOf(environment);
    }

    /**
     * The modules of a workspace folder, with the current user's cache folder and this process's environment.
     *
     * @throws SuilException if the folder does not exist
     */
    public static GitModules of(Path workspace) {
        return new GitModules(
                Rejections.requireFolder(workspace), CacheFolder.standard(System.getenv()), System.getenv());
    }

    /** Returns a copy that installs into {@code cache}. Open the workspace with the same folder. */
    public GitModules withCache(Path cache) {
        return new GitModules(workspace, cache.toAbsolutePath(), environment);
    }

    /** Returns a copy that starts git with these environment variables. */
    public GitModules withEnvironment(Map<String, String> environment) {
        return new GitModules(workspace, cache, environment);
    }

    /**
     * Clones the modules that are not in the cache. Cached modules need neither repository access nor git.
     *
     * @throws SuilException if {@code modules.yaml} is invalid
     */
    public InstallResult install() {
        return Installation.of(workspace, cache, environment, false);
    }

    /**
     * Writes the commit of each unpinned module to {@code modules.yaml}, then installs.
     *
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public InstallResult pinAndInstall() {
        return Installation.of(workspace, cache, environment, true);
    }

    /**
     * Writes the highest version of each tagged module to {@code modules.yaml}. Installs nothing. If a repository
     * cannot be read, nothing is written.
     *
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public UpdateResult update() {
        return AutoUpdate.of(workspace, environment);
    }
}
