package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.data.Origin;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.run.PlanDifferences;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options for a run, other than which nodes it selects. Immutable:
 *
 * <pre>{@code
 * RunSettings settings = RunSettings.defaults().withDryRun(true).withParallel(10);
 * }</pre>
 */
public final class RunSettings {

    /** A host's log is limited, and should cover a long time. */
    private static final int APPROVAL_LENGTH = 1000;

    private boolean dryRun;
    private boolean force;
    private boolean handlersLater;
    private boolean keepGoing;
    private boolean prune;
    private List<String> pruneAnyway = List.of();
    private List<String> forgotten = List.of();
    private Set<String> modules = Set.of();
    private List<String> ageKeys = List.of();
    private @Nullable String sudoPassword;
    private int parallel;
    private Duration timeout = Duration.ofMinutes(10);
    private @Nullable SavedPlan plan;
    private int keep;
    private boolean allDiffs = true;
    private @Nullable String approver;
    private @Nullable String reason;
    private int nixWorkers;
    private boolean nixTests = true;
    private @Nullable Connector connector;
    private SshCredentials ssh = SshCredentials.ofUser();
    private boolean openSshFallback;

    private RunSettings() {}

    /**
     * Returns the defaults: a real apply with no age keys, a 10-minute operation timeout and each phase's own limits.
     * All records are kept.
     */
    public static RunSettings defaults() {
        return new RunSettings();
    }

    /** Returns a modified copy. Fields are set only here, before the copy is published. */
    private RunSettings with(Consumer<RunSettings> change) {
        RunSettings copy = new RunSettings();
        copy.dryRun = dryRun;
        copy.force = force;
        copy.handlersLater = handlersLater;
        copy.keepGoing = keepGoing;
        copy.prune = prune;
        copy.pruneAnyway = pruneAnyway;
        copy.forgotten = forgotten;
        copy.modules = modules;
        copy.ageKeys = ageKeys;
        copy.sudoPassword = sudoPassword;
        copy.parallel = parallel;
        copy.timeout = timeout;
        copy.plan = plan;
        copy.keep = keep;
        copy.allDiffs = allDiffs;
        copy.approver = approver;
        copy.reason = reason;
        copy.nixWorkers = nixWorkers;
        copy.nixTests = nixTests;
        copy.connector = connector;
        copy.ssh = ssh;
        copy.openSshFallback = openSshFallback;
        change.accept(copy);
        return copy;
    }

    /** Connects and shows what would change, but changes and records nothing. */
    public RunSettings withDryRun(boolean on) {
        return with(copy -> copy.dryRun = on);
    }

    /** Repeats every operation, even if the host is already in the desired state. */
    public RunSettings withForce(boolean on) {
        return with(copy -> copy.force = on);
    }

    /**
     * Removes leftovers, as {@code deployment.prune: yes} does. With {@code reviewed}, this is the consent. Every node
     * needs {@code deployment.workspace}.
     */
    public RunSettings withPrune(boolean on) {
        return with(copy -> copy.prune = on);
    }

    /**
     * Removes the leftovers with these names although their removal {@linkplain PlannedLeftover#waits waits}. In a name,
     * {@code *} matches any text. Data, and what suil's own login needs, still stay.
     */
    public RunSettings withPruneAnyway(List<String> names) {
        return with(copy -> copy.pruneAnyway = List.copyOf(names));
    }

    RunSettings withForgotten(List<String> names) {
        return with(copy -> copy.forgotten = List.copyOf(names));
    }

    /** Leaves handlers pending on the hosts until a later apply. */
    public RunSettings withHandlersLater(boolean on) {
        return with(copy -> copy.handlersLater = on);
    }

    /** Continues after failures, and ignores {@code max_failures}. */
    public RunSettings withKeepGoing(boolean on) {
        return with(copy -> copy.keepGoing = on);
    }

    /**
     * Applies only these modules.
     *
     * @throws IllegalArgumentException if {@code names} is empty
     */
    public RunSettings withModules(Set<String> names) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException(Messages.text("RunSettings.noModules"));
        }
        return with(copy -> copy.modules = Set.copyOf(names));
    }

    /** Applies all modules, which is the default. */
    public RunSettings withAllModules() {
        return with(copy -> copy.modules = Set.of());
    }

    /** Decrypts secrets with these age identities ({@code AGE-SECRET-KEY-1...}). */
    public RunSettings withAgeKeys(List<String> keys) {
        return with(copy -> copy.ageKeys = List.copyOf(keys));
    }

    /** Uses this sudo password on hosts that have none in their data; null or blank for none. */
    public RunSettings withSudoPassword(@Nullable String password) {
        return with(copy -> copy.sudoPassword = password == null || password.isBlank() ? null : password);
    }

    /** Sets the maximum number of hosts that run in parallel in a phase; 0 uses the phase's own limit. */
    public RunSettings withParallel(int hosts) {
        return with(copy -> copy.parallel = notNegative("withParallel", hosts));
    }

    /**
     * Sets the timeout for operations that do not have their own.
     *
     * @throws IllegalArgumentException if it is zero or negative
     */
    public RunSettings withTimeout(Duration limit) {
        if (limit.isNegative() || limit.isZero()) {
            throw new IllegalArgumentException(Messages.text("RunSettings.invalidTimeout", limit.toSeconds()));
        }
        Duration longest = Duration.ofSeconds(Integer.MAX_VALUE);
        return with(copy -> copy.timeout = limit.compareTo(longest) > 0 ? longest : limit);
    }

    /**
     * Applies this reviewed plan; null for none. If a host's changes would differ from the plan, the host fails and is
     * left unchanged. If the order, the phases or the options differ, no host is changed.
     */
    public RunSettings withPlan(@Nullable SavedPlan reviewed) {
        return with(copy -> copy.plan = reviewed);
    }

    /**
     * Names who approved the run and why, in its record and in the log of each host that it changes. suil stores both as
     * they are, so they must not contain secrets.
     *
     * @param why null or blank for no reason
     * @throws IllegalArgumentException if {@code who} is blank, or either is longer than 1,000 characters
     */
    public RunSettings withApproval(String who, @Nullable String why) {
        if (who.isBlank() || who.length() > APPROVAL_LENGTH || (why != null && why.length() > APPROVAL_LENGTH)) {
            throw new IllegalArgumentException(Messages.text("RunSettings.invalidApproval", APPROVAL_LENGTH));
        }
        return with(copy -> {
            copy.approver = who;
            copy.reason = why == null || why.isBlank() ? null : why;
        });
    }

    /**
     * Puts every diff into the events, which is the default. Otherwise a loop or a folder gets only its first 2 MiB of
     * diffs, which saves time and memory. A saved plan always has all.
     */
    public RunSettings withAllDiffs(boolean on) {
        return with(copy -> copy.allDiffs = on);
    }

    /** Keeps records for only this many runs, plus each node's last successful run; 0 keeps all records. */
    public RunSettings withKeep(int runs) {
        return with(copy -> copy.keep = notNegative("withKeep", runs));
    }

    /** Sets how many NixOS hosts Nix evaluates at once; 0 for as many as this machine's cores and memory allow. */
    public RunSettings withNixWorkers(int hosts) {
        return with(copy -> copy.nixWorkers = notNegative("withNixWorkers", hosts));
    }

    /** Runs the tests of the workspace's {@code nix_plan} before any host is changed. This is on by default. */
    public RunSettings withNixTests(boolean on) {
        return with(copy -> copy.nixTests = on);
    }

    private static int notNegative(String setting, int number) {
        if (number < 0) {
            throw new IllegalArgumentException(Messages.text("RunSettings.negative", setting, number));
        }
        return number;
    }

    /** Connects to the hosts with this connector; null for SSH or a local shell, as configured in the node's data. */
    public RunSettings withConnector(@Nullable Connector other) {
        return with(copy -> copy.connector = other);
    }

    /** Logs in with these keys, and trusts these hosts. */
    public RunSettings withSsh(SshCredentials credentials) {
        return with(copy -> copy.ssh = Objects.requireNonNull(credentials, "credentials"));
    }

    /**
     * Logs in with the {@code ssh} program if a node sets no {@code connector}, and the built-in client lacks an
     * algorithm or cannot use the key. ssh may then ask for a passphrase on the terminal. This is off by default.
     */
    public RunSettings withOpenSshFallback(boolean on) {
        return with(copy -> copy.openSshFallback = on);
    }

    /**
     * Whether the {@code ssh} program logs in if the built-in client cannot.
     */
    public boolean openSshFallback() {
        return openSshFallback;
    }

    /** The keys and known hosts for SSH. */
    public SshCredentials ssh() {
        return ssh;
    }

    /** Whether the run is a dry run. */
    public boolean dryRun() {
        return dryRun;
    }

    /** Whether every operation is repeated. */
    public boolean force() {
        return force;
    }

    /** Whether leftovers are removed, whatever the data says. */
    public boolean prune() {
        return prune;
    }

    /** The names of the leftovers that are removed even if suil would hold them back. */
    public List<String> pruneAnyway() {
        return pruneAnyway;
    }

    /** The names that {@link SuilRun#forget} was given; empty in any other run. */
    public List<String> forgotten() {
        return forgotten;
    }

    /** Whether handlers stay pending. */
    public boolean handlersLater() {
        return handlersLater;
    }

    /** Whether the run continues after failures. */
    public boolean keepGoing() {
        return keepGoing;
    }

    /** The only modules that are applied; empty for all. */
    public Set<String> modules() {
        return modules;
    }

    /** The age identities. */
    public List<String> ageKeys() {
        return ageKeys;
    }

    /** The sudo password for hosts without one in their data; null for none. */
    public @Nullable String sudoPassword() {
        return sudoPassword;
    }

    /** How many hosts run in parallel; 0 uses the phase's own limit. */
    public int parallel() {
        return parallel;
    }

    /** The timeout for operations that do not have their own. */
    public Duration timeout() {
        return timeout;
    }

    /** The reviewed plan to apply; null for none. */
    public @Nullable SavedPlan plan() {
        return plan;
    }

    /**
     * Who approved the run; null for none.
     */
    public @Nullable String approver() {
        return approver;
    }

    /**
     * The reason of the approval; null for none.
     */
    public @Nullable String reason() {
        return reason;
    }

    /**
     * Whether the events have every diff.
     */
    public boolean allDiffs() {
        return allDiffs;
    }

    /** The number of runs whose records are kept; 0 for all. */
    public int keep() {
        return keep;
    }

    /** How many NixOS hosts Nix evaluates at once; 0 for as many as this machine allows. */
    public int nixWorkers() {
        return nixWorkers;
    }

    /** Whether the tests of the workspace's {@code nix_plan} run. */
    public boolean nixTests() {
        return nixTests;
    }

    /** The connector used to reach the hosts; null for SSH or a local shell. */
    public @Nullable Connector connector() {
        return connector;
    }

    /**
     * Checks the settings against the nodes in a run. Reports modules that no node has, and how the run differs
     * from the reviewed plan. Modules are not checked while a node's OS is unknown, because the OS layers may add
     * modules.
     */
    public List<Problem> problems(Directory directory) {
        List<Problem> problems = new ArrayList<>();
        if ((prune || !pruneAnyway.isEmpty())
                && (directory.run().job() != null || !directory.run().skipped().isEmpty())) {
            problems.add(Problem.of(ProblemCode.SELECTOR_NOTHING, null, Messages.text("RunSettings.partialPrune"))
                    .withHint(Messages.text("RunSettings.partialPruneHint")));
        }
        if (plan != null) {
            problems.addAll(new PlanDifferences(StoredPlan.of(plan), this, directory).problems());
        }
        directory.nodes().stream()
                .filter(node -> prune || !pruneAnyway.isEmpty() || DeploymentReader.prunes(node))
                .filter(node ->
                        !node.provisional() && DeploymentReader.workspace(node).isEmpty())
                .findFirst()
                .ifPresent(node -> problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_BAD_VALUE,
                                Origin.file("data/common.yaml"),
                                Messages.text("RunSettings.noWorkspace"))
                        .withNode(node.name())
                        .withHint(Messages.text("RunSettings.noWorkspaceHint"))));
        if (directory.nodes().stream().noneMatch(Node::provisional)) {
            Set<String> known = new LinkedHashSet<>();
            directory.nodes().forEach(node -> known.addAll(node.moduleNames()));
            problems.addAll(unknownModules(known));
        }
        return problems;
    }

    /**
     * Like {@link #problems(Directory)}, but also finds misspelt modules while a node's OS is unknown: an OS can only
     * add modules that are in the workspace.
     */
    public List<Problem> problems(OpenWorkspace workspace, Directory directory) {
        List<Problem> problems = new ArrayList<>(problems(directory));
        if (!modules.isEmpty() && directory.nodes().stream().anyMatch(Node::provisional)) {
            problems.addAll(unknownModules(WorkspaceFacade.layered(workspace).moduleNames()));
        }
        return problems;
    }

    private List<Problem> unknownModules(Set<String> known) {
        return modules.stream()
                .filter(module -> !known.contains(module))
                .sorted()
                .map(module -> Problem.of(
                                ProblemCode.SELECTOR_NOTHING, null, Messages.text("RunSettings.moduleNotInRun", module))
                        .withHint(Suggest.hint(module, known)))
                .toList();
    }

    /** Leaves out settings that may be secret. */
    @JsonValue
    @Override
    public String toString() {
        return "RunSettings[dryRun=" + dryRun + ", force=" + force + ", modules=" + modules + "]";
    }
}
