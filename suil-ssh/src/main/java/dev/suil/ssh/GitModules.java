package dev.suil.ssh;

import dev.suil.SuilException;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.git.AutoUpdate;
import dev.suil.ssh.internal.git.Installation;
import java.io.IOException;
import java.io.OutputStream;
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

    /** What {@link #install} or {@link #update} has done. */
    public interface Result {

        /**
         * A row for each installed module, with {@code name}, {@code git}, {@code version}, {@code commit} and {@code fresh}.
         * After an update, a row for each new version, with {@code name}, {@code from}, {@code to} and {@code commit}.
         */
        List<Map<String, Object>> modules();

        /** The errors for the other modules, including repositories that cannot be reached. They prevent an update. */
        List<Problem> problems();

        /** The installed modules without a pinned commit, whose tag could be moved to different code. */
        List<Problem> warnings();

        /** The document of the command with {@code --json}, in plain maps and lists. Jackson writes this. */
        Map<String, Object> toJava();

        /** Writes that document, and flushes {@code out}, which stays open. */
        void write(OutputStream out) throws IOException;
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
    public Result install() {
        return Installation.of(workspace, cache, environment, false);
    }

    /**
     * Writes the commit of each unpinned module to {@code modules.yaml}, then installs.
     *
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public Result pinAndInstall() {
        return Installation.of(workspace, cache, environment, true);
    }

    /**
     * Writes the highest version of each tagged module to {@code modules.yaml}. Installs nothing. If a repository
     * cannot be read, nothing is written.
     *
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public Result update() {
        return AutoUpdate.of(workspace, environment);
    }
}
