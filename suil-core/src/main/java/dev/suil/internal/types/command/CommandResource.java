package dev.suil.internal.types.command;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.contract.Wrapper;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs unless it is already done.
 *
 * @param name identifies the command
 * @param timeout the time limit; null to use the run's limit
 * @param irreversible null if suil may roll back after it
 * @param earlier the trigger that format 2 recorded for it, if that had another spelling; null for none
 * @param shared the variables that its conditions get. It has none until {@link #sharing} has found the public ones
 */
public record CommandResource(
        String name,
        CommandRun run,
        When when,
        @Nullable Duration timeout,
        @Nullable Irreversible irreversible,
        @Nullable Trigger earlier,
        Map<String, String> shared)
        implements ExplainsSteps, Forecastable, KeepsInUse, UnreadableFields.Source, Warns {
    public CommandResource(
            String name, CommandRun run, When when, @Nullable Duration timeout, @Nullable Irreversible irreversible) {
        this(name, run, when, timeout, irreversible, null, Map.of());
    }

    private static final String QUIET = " </dev/null >/dev/null 2>&1";

    /**
     * The conditions that decide whether a command runs. The command is done if {@code creates} exists,
     * {@code removes} does not, or {@code unless} succeeds. It runs again if the triggers change. If only triggers are
     * set, they alone decide. If only {@code onlyIf} is set, it must fail once the command is done,
     * except in a job. Only a job can have a command without any condition.
     *
     * @param creates an absolute path that exists once the command is done
     * @param unless a command that succeeds once this command is done
     * @param onlyIf a command that must succeed; otherwise this command does not run, even if the other conditions
     *     allow it
     * @param triggers the values that the command depends on, which may be secrets; null for none
     * @param pattern true if {@code creates} is a shell pattern
     * @param removes an absolute path or a shell pattern that no longer exists once the command is done
     */
    public record When(
            @Nullable String creates,
            @Nullable Command unless,
            @Nullable Command onlyIf,
            @Nullable Bytes triggers,
            boolean pattern,
            @Nullable String removes) {
        public When {
            if (unless != null && unless.equals(onlyIf)) {
                throw new ResourceType.BadResource(Messages.text("CommandResource.identicalGuards"));
            }
            if (creates != null && creates.equals(removes)) {
                throw new ResourceType.BadResource(Messages.text("CommandResource.identicalPaths"));
            }
        }

        /** Whether nothing shows that the command has run. In a job, it then runs once in each apply. */
        public boolean leavesNoSign() {
            return creates == null && removes == null && unless == null && triggers == null;
        }

        boolean isEmpty() {
            return leavesNoSign() && onlyIf == null;
        }

        /** Maps each fact to its value once the command is done. One match is enough. */
        private Map<Fact<?, ?>, Object> done(Function<Command, Fact<?, ?>> succeeds) {
            Map<Fact<?, ?>, Object> done = new HashMap<>();
            if (creates != null) {
                done.put(exists(creates, pattern), true);
            }
            if (removes != null) {
                done.put(exists(removes, isPattern(removes)), false);
            }
            if (unless != null) {
                done.put(succeeds.apply(unless), true);
            }
            if (onlyIf != null && done.isEmpty() && triggers == null) {
                done.put(succeeds.apply(onlyIf), false);
            }
            return done;
        }
    }

    /**
     * Says that services may no longer work with their old files after the command.
     *
     * @param services their names without {@code .service}; empty for all of the module and of those that require it
     */
    public record Irreversible(List<String> services) {
        public Irreversible {
            services = services.stream()
                    .map(name -> name.replaceFirst("\\.service$", ""))
                    .toList();
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("command", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(when.done(this::succeeds).keySet());
        if (when.onlyIf() != null) {
            reads.add(succeeds(when.onlyIf()));
        }
        if (when.triggers() != null) {
            reads.add(Triggers.of(name));
        }
        if (earlier != null) {
            reads.add(Triggers.of(earlier.name()));
        }
        return reads;
    }

    @Override
    public Map<Fact<?, ?>, Boolean> conditions() {
        Map<Fact<?, ?>, Boolean> conditions = new HashMap<>();
        when.done(this::succeeds).forEach((fact, done) -> conditions.put(fact, done.equals(false)));
        if (when.onlyIf() != null) {
            conditions.put(succeeds(when.onlyIf()), true);
        }
        return conditions;
    }

    @Override
    public Footprint footprint() {
        Footprint command = Footprint.of(Claim.of(id()));
        command = when.creates() == null ? command : command.and(Claim.uses(when.creates()));
        return when.removes() == null ? command : command.and(Claim.uses(when.removes()));
    }

    /** The path that must exist after an apply, because nothing else can say that the command is done. */
    public Optional<String> created() {
        return Optional.ofNullable(when.creates())
                .filter(path -> when.removes() == null && when.unless() == null && when.onlyIf() == null);
    }

    @Override
    public Set<String> uses() {
        return Needs.programName(run.command()).map(name -> "program " + name).collect(Collectors.toSet());
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>();
        if (run.folder() != null) {
            needs.add(Needs.exists(run.folder()));
        }
        if (!run.environment().containsKey("PATH")) {
            needs.addAll(Needs.programOf(run.command()));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Map<Fact<?, ?>, Object> done = when.done(this::succeeds);
        boolean isDone = (done.isEmpty() && !when.isEmpty())
                || done.entrySet().stream()
                        .anyMatch(entry -> facts.get(entry.getKey()).equals(entry.getValue()));
        Trigger trigger = trigger();
        Triggers.Recorded recorded = trigger == null ? Triggers.Recorded.NONE : facts.get(Triggers.of(name));
        boolean triggered = trigger != null
                && !recorded.matches(trigger)
                && respelled(facts).isEmpty();
        boolean mayRun = when.onlyIf() == null || facts.get(succeeds(when.onlyIf()));
        boolean due = mayRun && (triggered || !isDone);
        if (!due && !force) {
            return Work.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(FilesSource.unsettled(facts));
        predicted.putAll(Trees.unsettled(facts));
        predicted.putAll(done);
        Operation operation = run.operation(Messages.text("CommandResource.run", name), unlessDone(mayRun));
        operation = timeout == null ? operation : operation.withTimeout(timeout);
        if (trigger != null) {
            predicted.put(Triggers.of(name), Triggers.Recorded.of(trigger));
            operation = ShellOperation.of(operation).withTrigger(trigger);
        }
        boolean again = isDone && !recorded.equals(Triggers.Recorded.NONE);
        StepChange change = StepChange.of(
                Aspect.RUN,
                "command",
                again ? Message.of("CommandResource.otherTriggers") : Message.of("CommandResource.notDone"),
                "done");
        Work plan = new Work(due ? List.of(change) : List.of(), List.of(operation), predicted, true);
        return irreversible == null ? plan : plan.withRisk(risks().get(0));
    }

    /** It may be a migration, so it does not run again for other words. */
    @Override
    public Optional<UnreadableFields> unreadableFields() {
        String conditions = String.valueOf(Arrays.asList(
                when.creates(),
                when.removes(),
                when.unless() == null ? null : when.unless().words(),
                when.onlyIf() == null ? null : when.onlyIf().words(),
                when.triggers() == null ? null : name));
        return Optional.of(UnreadableFields.atAnyStep(Message.of("CommandResource.once"), when)
                        .about(conditions)
                        .with("command", run.command().words())
                        .with("chdir", run.folder())
                        .with("environment", run.environment().isEmpty() ? null : run.environment())
                        .with("stdin", run.input()))
                .filter(any -> !when.isEmpty());
    }

    private @Nullable Trigger trigger() {
        return when.triggers() == null ? null : new Trigger(name, when.triggers());
    }

    /** Returns a copy that also counts as done if the host has recorded the triggers of {@code old}. */
    public CommandResource doneAs(CommandResource old) {
        return Objects.equals(trigger(), old.trigger())
                ? this
                : new CommandResource(name, run, when, timeout, irreversible, old.trigger(), shared);
    }

    /** Its trigger, if the host has recorded that in the earlier spelling, and so has to record it again. */
    public Optional<Trigger> respelled(Facts facts) {
        return Optional.ofNullable(trigger())
                .filter(now -> earlier != null
                        && facts.get(Triggers.of(earlier.name())).matches(earlier)
                        && (earlier.name().equals(name)
                                || facts.get(Triggers.of(name)).equals(Triggers.Recorded.NONE)));
    }

    /** The same command with {@code more} after its name, and with triggers of its own. */
    public CommandResource named(String more) {
        Trigger old = earlier == null ? null : new Trigger(earlier.name() + more, earlier.value());
        return new CommandResource(name + more, run, when, timeout, irreversible, old, shared);
    }

    /**
     * Returns a copy of a command whose conditions get the variables without secrets. Reading a host carries no secret.
     *
     * @param other the other rendering of this command, which has other values where there are secrets
     */
    public static Resource sharing(Resource resource, Resource other) {
        return BuiltInResource.innermost(resource) instanceof CommandResource own
                        && BuiltInResource.innermost(other) instanceof CommandResource twin
                ? Wrapper.adapting(resource, any -> own.sharing(twin))
                : resource;
    }

    private CommandResource sharing(CommandResource other) {
        Map<String, String> open = new HashMap<>();
        run.environment().forEach((variable, value) -> {
            if (value.equals(other.run.environment().get(variable))) {
                open.put(variable, new String(value.toArray(), StandardCharsets.UTF_8));
            }
        });
        return new CommandResource(name, run, when, timeout, irreversible, earlier, Map.copyOf(open));
    }

    /** Whether {@code resource} is a command with variables, and with {@code unless} or {@code only_if}. */
    public static boolean hasVariablesForConditions(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof CommandResource own
                && !own.run.environment().isEmpty()
                && (own.when.unless() != null || own.when.onlyIf() != null);
    }

    /** The secret variables that {@code condition} uses, although it neither gets them nor sets them itself. */
    public Stream<String> lacking(Command condition) {
        String line = String.join(" ", condition.words());
        return run.environment().keySet().stream()
                .filter(variable -> !shared.containsKey(variable))
                .filter(variable -> Pattern.compile("\\$(" + variable + "\\b|\\{" + variable + "})")
                        .matcher(line)
                        .find())
                .filter(variable -> !Pattern.compile("\\b" + variable + "=|(^|[;&(]\\s*)([.]|source|unset) ")
                        .matcher(line)
                        .find());
    }

    private CommandCheck.Succeeds condition(Command command) {
        return new CommandCheck.Succeeds(command, null, run.folder(), shared);
    }

    private Fact<CommandCheck, Boolean> succeeds(Command command) {
        return new Fact<>(CommandChecks.INSTANCE, condition(command));
    }

    static boolean isPattern(String path) {
        return path.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
    }

    private static Fact<?, ?> exists(String path, boolean pattern) {
        return pattern
                ? CommandChecks.holds(Messages.text("CommandCheck.exists", path), matches(path))
                : CommandChecks.exists(path);
    }

    /** A shell condition: a path has exactly this name, or matches it as a pattern. */
    private static String matches(String pattern) {
        return "(IFS= p=" + Sh.quote(pattern) + "; for f in \"$p\" $p; do [ ! -e \"$f\" ] || exit 0; done; exit 1)";
    }

    private static String isMissing(String path, boolean pattern) {
        return pattern ? "! " + matches(path) : "[ ! -e " + Sh.quote(path) + " ]";
    }

    /**
     * Script lines that exit if the command is done by now: an earlier operation may have done it. A forced command
     * checks all conditions, since it must not run twice. A command with triggers skips {@code creates},
     * {@code removes} and {@code unless}, since the triggers may have changed; it must be safe to run again.
     */
    private String unlessDone(boolean mayRun) {
        boolean again = when.triggers() != null;
        return (when.creates() == null || again ? "" : isMissing(when.creates(), when.pattern()) + " || exit 0\n")
                + (when.removes() == null || again
                        ? ""
                        : "if " + isMissing(when.removes(), isPattern(when.removes())) + "; then exit 0; fi\n")
                + (when.unless() == null || again
                        ? ""
                        : "! " + condition(when.unless()).script() + QUIET + " || exit 0\n")
                + (when.onlyIf() == null || mayRun
                        ? ""
                        : condition(when.onlyIf()).script() + QUIET + " || exit 0\n");
    }

    @Override
    public List<Message> risks() {
        return irreversible != null ? List.of(Message.of("CommandResource.irreversible", name)) : List.of();
    }

    @Override
    public StepRole role() {
        return StepRole.COMMAND;
    }

    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return Message.of("CommandResource.otherTriggers").equals(change.from()) ? ChangeSummary.PLAIN : usual;
    }
}
