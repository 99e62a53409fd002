package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnitName;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.internal.types.service.UnitWatch;
import dev.suil.internal.types.service.UnitWatch.Crash;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.consent.CheckedPlan;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import dev.suil.ssh.internal.event.SystemdLines;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the services that crash soon after an apply has started them. Their time counts from their start, so the waits
 * overlap, and a second look costs none.
 */
public record ServiceWatch(NodeSession session, CheckedPlan plan, OperationRunner runner, HandlerUnits units) {
    /** How long a process gets to act on a signal. */
    private static final Duration AFTER_SIGNAL = Duration.ofSeconds(1);

    /** The reloads and restarts that have succeeded, and for which the host can still roll back. */
    public List<PlannedHandler> succeeded() {
        Map<HandlerRef, Journal.HandlerRun> last = new LinkedHashMap<>();
        runner.journal().recentHandlers().forEach(run -> last.put(run.handler().handler(), run));
        return last.values().stream()
                .filter(run -> run.status() == ChangeStatus.DONE
                        && units.serves(run.handler().handler()))
                .map(Journal.HandlerRun::handler)
                .toList();
    }

    /** Watches the services of {@code handlers}, and the declared ones that systemd restarts with them. */
    public List<Crash> after(List<PlannedHandler> handlers) throws TransportException {
        if (services(handlers).findAny().isEmpty()) {
            return List.of();
        }
        return watch(Stream.concat(services(handlers), units.running().keySet().stream())).stream()
                .filter(crash -> services(handlers).anyMatch(crash::isStartedWith))
                .toList();
    }

    /** Watches every service of the node that the apply may have started, also through a package or a command. */
    List<Crash> all() throws TransportException {
        Journal journal = runner.journal();
        boolean onlyFiles = journal.handlers().isEmpty()
                && journal.entries()
                        .filter(JournalEntry::isDone)
                        .noneMatch(entry -> Undo.files(entry.footprint()).isEmpty());
        return onlyFiles ? List.of() : watch(Stream.concat(services(succeeded()), units.running().keySet().stream()));
    }

    private Stream<String> services(List<PlannedHandler> handlers) {
        return handlers.stream().flatMap(handler -> units.startedBy(handler.handler()));
    }

    private List<Crash> watch(Stream<String> services) throws TransportException {
        Duration age = plan.found().deployment().watch();
        if (isOff()) {
            return List.of();
        }
        Facts before = plan.planned().facts();
        Set<String> running = units.running().keySet();
        Set<String> watched = new LinkedHashSet<>();
        Set<String> daemons = new HashSet<>();
        Set<String> excused = new HashSet<>();
        for (String service : services.toList()) {
            String unit = SystemdUnitName.full(service);
            SystemdUnit was =
                    before.has(SystemdUnits.of(unit)) ? before.get(SystemdUnits.of(unit)) : SystemdUnit.NOT_FOUND;
            watched.add(unit);
            daemons.addAll(was.daemons());
            excused.addAll(was.otherFailedParts(before));
            if (was.running() || running.contains(service)) {
                daemons.add(unit);
            }
        }
        if (watched.isEmpty()) {
            return List.of();
        }
        UnitWatch watch = new UnitWatch(watched, daemons, excused, age);
        Answer answer = ask(watch.script(), age);
        if (answer.status() != 0) {
            session.notice(NoticeCode.NOT_CHECKED, Messages.text("ServiceWatch.unwatched", String.join(", ", watched)));
        }
        return watch.parse(answer.text());
    }

    private Answer ask(String script, Duration wait) throws TransportException {
        return runner.channel()
                .read(
                        List.of(new Section(Messages.text("ServiceWatch.section"), script)),
                        session.context().settings().timeout().plus(wait))
                .get(0);
    }

    private boolean isOff() {
        return plan.found().deployment().watch().isZero()
                || !"systemd".equals(plan.found().probe().host().get("init"));
    }

    /** The services that run now and that {@code handler} could end with a signal; none if it sends no signal. */
    Set<String> beforeSignal(PlannedHandler handler) throws TransportException {
        return isOff() || !units.signals(handler.handler())
                ? Set.of()
                : new LinkedHashSet<>(
                        ask(UnitWatch.running(), Duration.ZERO).text().lines().toList());
    }

    /** Fails the handler if one of the services that ran before it has ended without being stopped. */
    Optional<ApplyFailure> afterSignal(PlannedHandler handler, Set<String> running, ModuleWork unfinished)
            throws TransportException, NodeFailure {
        if (running.isEmpty() || session.isInterrupted()) {
            return Optional.empty();
        }
        UnitWatch watch = new UnitWatch(running, running, Set.of(), AFTER_SIGNAL);
        Optional<Crash> crash =
                watch.parse(ask(watch.ended(), AFTER_SIGNAL).text()).stream().findFirst();
        if (crash.isEmpty()) {
            return Optional.empty();
        }
        markFailed(handler);
        String step = "handler " + handler.handler().name();
        return Optional.of(ApplyFailure.ofHandler(
                        failed(
                                Messages.text(
                                        "ServiceWatch.ended", step, crash.get().part(), log(crash.get())),
                                crash.get()),
                        handler,
                        unfinished)
                .logged());
    }

    /**
     * Turns the first crash that a handler or a start has caused into the failure of that step. A handler becomes pending again.
     *
     * @param unfinished the part of the plan whose handlers may still have to run; null for none
     */
    public Optional<ApplyFailure> failure(List<Crash> crashes, @Nullable ModuleWork unfinished)
            throws TransportException, NodeFailure {
        for (Crash crash : crashes) {
            Optional<PlannedHandler> handler = succeeded().stream()
                    .filter(one -> units.startedBy(one.handler()).anyMatch(crash::isStartedWith))
                    .reduce((first, last) -> namesIt(first, crash) && !namesIt(last, crash) ? first : last);
            if (handler.isPresent()) {
                markFailed(handler.get());
                return Optional.of(ApplyFailure.ofHandler(
                                cause("handler " + handler.get().handler().name(), crash), handler.get(), unfinished)
                        .logged());
            }
            Optional<ResourceId> start = runner.journal().restorable().stream()
                    .filter(entry -> !entry.resource().declared().optional()
                            && HandlerUnits.started(entry).equals(Optional.of(crash.service())))
                    .map(JournalEntry::id)
                    .findFirst();
            if (start.isPresent()) {
                return start.map(
                        id -> ApplyFailure.ofResources(cause(id.toString(), crash), List.of(id), false, unfinished)
                                .logged());
            }
        }
        return Optional.empty();
    }

    private boolean namesIt(PlannedHandler handler, Crash crash) {
        return units.startedBy(handler.handler()).anyMatch(crash.service()::equals);
    }

    private void markFailed(PlannedHandler handler) throws TransportException, NodeFailure {
        runner.journal().crashed(handler);
        try {
            runner.channel().makePending(handler.handler());
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        }
    }

    /** The message of a crash after {@code step}, with the unit's log. */
    public NodeFailure cause(String step, Crash crash) {
        return failed(Messages.text("ServiceWatch.crashed", step, crash.part(), log(crash)), crash);
    }

    private String log(Crash crash) {
        return session.safe()
                .ofFailure(String.join("\n", SystemdLines.telling(crash.log())))
                .lines()
                .map(line -> "\n  | " + line)
                .collect(Collectors.joining());
    }

    private static NodeFailure failed(String message, Crash crash) {
        return new NodeFailure(
                FailureCode.CHECK_FAILED, message, Messages.text("ServiceWatch.crashedHint", crash.part()));
    }
}
