package dev.suil.ssh;

import dev.suil.internal.step.PlannedLeftover;
import dev.suil.ssh.internal.settings.RunSetup;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The options for a run, other than which nodes it selects. Immutable. Start with {@link #defaults}, and do not
 * implement this interface:
 *
 * <pre>{@code
 * RunSettings settings = RunSettings.defaults().withDryRun(true).withParallel(10);
 * }</pre>
 */
public interface RunSettings {

    /**
     * Returns the defaults: a real apply with no age keys, a 10-minute operation timeout and each phase's own limits.
     * All records are kept.
     */
    static RunSettings defaults() {
        return RunSetup.defaults();
    }

    /** Connects and shows what would change, but changes and records nothing. */
    RunSettings withDryRun(boolean on);

    /** Repeats every operation, even if the host is already in the desired state. */
    RunSettings withForce(boolean on);

    /**
     * Removes leftovers, as {@code deployment.prune: yes} does. With {@code reviewed}, this is the consent. Every node
     * needs {@code deployment.workspace}.
     */
    RunSettings withPrune(boolean on);

    /**
     * Removes the leftovers with these names although their removal {@linkplain PlannedLeftover#waits waits}. In a name,
     * {@code *} matches any text. Data, and what suil's own login needs, still stay.
     */
    RunSettings withPruneAnyway(List<String> names);

    /** Leaves handlers pending on the hosts until a later apply. */
    RunSettings withHandlersLater(boolean on);

    /** Continues after failures, and ignores {@code max_failures}. */
    RunSettings withKeepGoing(boolean on);

    /**
     * Applies only these modules.
     *
     * @throws IllegalArgumentException if {@code names} is empty
     */
    RunSettings withModules(Set<String> names);

    /** Applies all modules, which is the default. */
    RunSettings withAllModules();

    /** Decrypts secrets with these age identities ({@code AGE-SECRET-KEY-1...}). */
    RunSettings withAgeKeys(List<String> keys);

    /** Uses this sudo password on hosts that have none in their data; null or blank for none. */
    RunSettings withSudoPassword(@Nullable String password);

    /** Sets the maximum number of hosts that run in parallel in a phase; 0 uses the phase's own limit. */
    RunSettings withParallel(int hosts);

    /**
     * Sets the timeout for operations that do not have their own.
     *
     * @throws IllegalArgumentException if it is zero or negative
     */
    RunSettings withTimeout(Duration limit);

    /**
     * Names who approved the run and why, in its record and in the log of each host that it changes. suil stores both as
     * they are, so they must not contain secrets.
     *
     * @param why null or blank for no reason
     * @throws IllegalArgumentException if {@code who} is blank, or either is longer than 1,000 characters
     */
    RunSettings withApproval(String who, @Nullable String why);

    /**
     * Puts every diff into the events, which is the default. Otherwise a loop or a folder gets only its first 2 MiB of
     * diffs, which saves time and memory. A saved plan always has all.
     */
    RunSettings withAllDiffs(boolean on);

    /** Keeps records for only this many runs, plus each node's last successful run; 0 keeps all records. */
    RunSettings withKeep(int runs);

    /** Sets how many NixOS hosts Nix evaluates at once; 0 for as many as this machine's cores and memory allow. */
    RunSettings withNixWorkers(int hosts);

    /** Runs the tests of the workspace's {@code nix_plan} before any host is changed. This is on by default. */
    RunSettings withNixTests(boolean on);

    /** Connects to the hosts with this connector; null for SSH or a local shell, as configured in the node's data. */
    RunSettings withConnector(@Nullable Connector other);

    /** Logs in with these keys, and trusts these hosts. */
    RunSettings withSsh(SshCredentials credentials);

    /**
     * Logs in with the {@code ssh} program if a node sets no {@code connector}, and the built-in client lacks an
     * algorithm or cannot use the key. ssh may then ask for a passphrase on the terminal. This is off by default.
     */
    RunSettings withOpenSshFallback(boolean on);

    /**
     * For {@link SuilRun#exec}: gives every node this
     * standard input; for several nodes, suil first copies it to a private temporary file. If the
     * stream throws, or the run is stopped before its end, the command is killed and never sees an end of input. suil does not close the stream.
     */
    RunSettings withExecInput(InputStream stream);

    /**
     * For {@link SuilRun#exec}: writes standard output to this stream, byte for byte and not
     * redacted. The run must have only one node. suil does not close the stream.
     */
    RunSettings withExecOutput(OutputStream stream);

    /**
     * For {@link SuilRun#exec}: writes each node's standard output to a private file with the node's name, byte for byte and not
     * redacted. Until the
     * command has succeeded, the name ends with {@code .partial}.
     */
    RunSettings withExecOutputFolder(Path folder);

    /**
     * For {@link SuilRun#exec}: passes on the output that goes to no stream or file, as it
     * arrives and without secrets.
     *
     * @param receiver gets a node's name and one or more whole lines; one call at a time
     */
    RunSettings withExecLines(BiConsumer<String, String> receiver);
}
