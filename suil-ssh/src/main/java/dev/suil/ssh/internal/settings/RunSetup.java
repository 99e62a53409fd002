package dev.suil.ssh.internal.settings;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connector;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SshCredentials;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The values of {@link RunSettings}, which describes them. */
public final class RunSetup implements RunSettings, Cloneable {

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
    private GivenCredentials ssh = GivenCredentials.OF_USER;
    private boolean openSshFallback;
    private @Nullable InputStream input;
    private @Nullable OutputStream output;
    private @Nullable Path outputFolder;
    private @Nullable BiConsumer<String, String> lines;

    private RunSetup() {}

    public static RunSetup defaults() {
        return new RunSetup();
    }

    public static RunSetup of(RunSettings settings) {
        return (RunSetup) Objects.requireNonNull(settings, "settings");
    }

    /** Returns a modified copy. Fields are set only here, before the copy is published. */
    private RunSetup with(Consumer<RunSetup> change) {
        RunSetup copy;
        try {
            copy = (RunSetup) clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
        change.accept(copy);
        if (copy.output != null && copy.outputFolder != null) {
            throw new IllegalArgumentException(Messages.text("HostCommand.twoOutputs"));
        }
        return copy;
    }

    @Override
    public RunSetup withDryRun(boolean on) {
        return with(copy -> copy.dryRun = on);
    }

    @Override
    public RunSetup withForce(boolean on) {
        return with(copy -> copy.force = on);
    }

    @Override
    public RunSetup withPrune(boolean on) {
        return with(copy -> copy.prune = on);
    }

    @Override
    public RunSetup withPruneAnyway(List<String> names) {
        return with(copy -> copy.pruneAnyway = List.copyOf(names));
    }

    public RunSetup withForgotten(List<String> names) {
        return with(copy -> copy.forgotten = List.copyOf(names));
    }

    @Override
    public RunSetup withHandlersLater(boolean on) {
        return with(copy -> copy.handlersLater = on);
    }

    @Override
    public RunSetup withKeepGoing(boolean on) {
        return with(copy -> copy.keepGoing = on);
    }

    @Override
    public RunSetup withModules(Set<String> names) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException(Messages.text("RunSettings.noModules"));
        }
        return with(copy -> copy.modules = Set.copyOf(names));
    }

    @Override
    public RunSetup withAllModules() {
        return with(copy -> copy.modules = Set.of());
    }

    @Override
    public RunSetup withAgeKeys(List<String> keys) {
        return with(copy -> copy.ageKeys = List.copyOf(keys));
    }

    @Override
    public RunSetup withSudoPassword(@Nullable String password) {
        return with(copy -> copy.sudoPassword = password == null || password.isBlank() ? null : password);
    }

    @Override
    public RunSetup withParallel(int hosts) {
        return with(copy -> copy.parallel = notNegative("withParallel", hosts));
    }

    @Override
    public RunSetup withTimeout(Duration limit) {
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
    public RunSetup withPlan(@Nullable SavedPlan reviewed) {
        return with(copy -> copy.plan = reviewed);
    }

    @Override
    public RunSetup withApproval(String who, @Nullable String why) {
        if (who.isBlank() || who.length() > APPROVAL_LENGTH || (why != null && why.length() > APPROVAL_LENGTH)) {
            throw new IllegalArgumentException(Messages.text("RunSettings.invalidApproval", APPROVAL_LENGTH));
        }
        return with(copy -> {
            copy.approver = who;
            copy.reason = why == null || why.isBlank() ? null : why;
        });
    }

    @Override
    public RunSetup withAllDiffs(boolean on) {
        return with(copy -> copy.allDiffs = on);
    }

    @Override
    public RunSetup withKeep(int runs) {
        return with(copy -> copy.keep = notNegative("withKeep", runs));
    }

    @Override
    public RunSetup withNixWorkers(int hosts) {
        return with(copy -> copy.nixWorkers = notNegative("withNixWorkers", hosts));
    }

    @Override
    public RunSetup withNixTests(boolean on) {
        return with(copy -> copy.nixTests = on);
    }

    @Override
    public RunSetup withExecInput(InputStream stream) {
        return with(copy -> copy.input = stream);
    }

    @Override
    public RunSetup withExecOutput(OutputStream stream) {
        return with(copy -> copy.output = stream);
    }

    @Override
    public RunSetup withExecOutputFolder(Path folder) {
        return with(copy -> copy.outputFolder = folder);
    }

    @Override
    public RunSetup withExecLines(BiConsumer<String, String> receiver) {
        return with(copy -> copy.lines = receiver);
    }

    /** The command of {@code exec}, with the streams of these settings. */
    public HostCommand command(String script, @Nullable String user) {
        return new HostCommand(script, user, input, output, outputFolder, lines);
    }

    private static int notNegative(String setting, int number) {
        if (number < 0) {
            throw new IllegalArgumentException(Messages.text("RunSettings.negative", setting, number));
        }
        return number;
    }

    @Override
    public RunSetup withConnector(@Nullable Connector other) {
        return with(copy -> copy.connector = other);
    }

    @Override
    public RunSetup withSsh(SshCredentials credentials) {
        return with(copy -> copy.ssh = GivenCredentials.of(credentials));
    }

    @Override
    public RunSetup withOpenSshFallback(boolean on) {
        return with(copy -> copy.openSshFallback = on);
    }

    public boolean openSshFallback() {
        return openSshFallback;
    }

    public GivenCredentials ssh() {
        return ssh;
    }

    public boolean dryRun() {
        return dryRun;
    }

    public boolean force() {
        return force;
    }

    public boolean prune() {
        return prune;
    }

    public List<String> pruneAnyway() {
        return pruneAnyway;
    }

    /** The names that {@code SuilRun.forget} was given; empty in any other run. */
    public List<String> forgotten() {
        return forgotten;
    }

    public boolean handlersLater() {
        return handlersLater;
    }

    public boolean keepGoing() {
        return keepGoing;
    }

    /** The only modules that are applied; empty for all. */
    public Set<String> modules() {
        return modules;
    }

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

    public Duration timeout() {
        return timeout;
    }

    /** The reviewed plan to apply; null for none. */
    public @Nullable SavedPlan plan() {
        return plan;
    }

    /** Who approved the run; null for none. */
    public @Nullable String approver() {
        return approver;
    }

    /** The reason of the approval; null for none. */
    public @Nullable String reason() {
        return reason;
    }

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

    public boolean nixTests() {
        return nixTests;
    }

    /** The connector used to reach the hosts; null for SSH or a local shell. */
    public @Nullable Connector connector() {
        return connector;
    }

    /** Leaves out settings that may be secret. */
    @JsonValue
    @Override
    public String toString() {
        return "RunSettings[dryRun=" + dryRun + ", force=" + force + ", modules=" + modules + "]";
    }
}
