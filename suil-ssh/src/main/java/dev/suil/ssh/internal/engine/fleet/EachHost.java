package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.HostLock;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeLinks;
import dev.suil.ssh.internal.engine.Operator;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.settings.HostCommand;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Reading;
import dev.suil.ssh.internal.shell.StateFiles;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs host tasks other than an apply, such as running commands and reading apply logs or pending handlers. Works
 * on hosts in parallel and continues after failures. Use each instance only once.
 */
public final class EachHost {

    /** The default parallelism. */
    private static final int AT_ONCE = 10;

    private final RunInputs inputs;
    private final Directory directory;
    private final RunSetup settings;
    private final Reports listener;
    private final Interruption interruption;
    private final Operator operator = Operator.current(Instant.now());
    private final Map<String, NodeResult> results = new LinkedHashMap<>();

    /** The task to run on one host. An exception marks that host as failed. */
    interface Visit {
        void host(String node, NodeLink link, SafeText safe)
                throws NodeFailure, TransportException, ApplyRefusedException;
    }

    public EachHost(
            RunInputs inputs, Directory directory, RunSetup settings, RunListener listener, Interruption interruption) {
        this.inputs = inputs;
        this.directory = directory;
        this.settings = settings;
        this.listener = new Reports(listener, interruption);
        this.interruption = interruption;
    }

    /**
     * Runs a command.
     *
     * @param command runs as the same user as an apply, unless it names another user
     * @throws SuilException if an age key is not valid, or cannot decrypt a host's credential. This is checked before
     *     connecting
     */
    public RunResult exec(HostCommand command) {
        int nodes = directory.nodes().size();
        if (nodes > 1 && command.output() != null) {
            throw Rejections.of(
                    ProblemCode.SELECTOR_NOTHING,
                    Messages.text("EachHost.oneStream", nodes),
                    Messages.text("EachHost.oneStreamHint"));
        }
        InputStream input = command.input();
        try (@Nullable SharedInput shared = nodes > 1 && input != null ? new SharedInput(input) : null) {
            return visit(new CommandVisit(command, shared, settings.timeout(), listener, interruption));
        }
    }

    /**
     * Runs a read-only script.
     *
     * @param outputs receives the standard output of each host, byte for byte; never called concurrently
     */
    public RunResult read(String script, BiConsumer<String, Bytes> outputs) {
        return visit((host, link, safe) -> {
            List<Section> section = List.of(new Section(Messages.text("EachHost.scriptOutput"), script));
            Answer answer = Reading.read(link.connection(), link.elevation(), section, settings.timeout())
                    .get(0);
            if (answer.status() != 0) {
                throw new NodeFailure(
                        FailureCode.STEP_FAILED, Messages.text("EachHost.scriptFailed", answer.status()), null);
            }
            listener.report(() -> outputs.accept(host, answer.output()));
        });
    }

    /**
     * Reads the apply logs.
     *
     * @param since the earliest time to include
     * @param logs receives each host's entries, oldest first; never called concurrently
     */
    public RunResult history(Instant since, BiConsumer<String, List<LogLine>> logs) {
        return visit((host, link, safe) -> {
            // Timestamps have fractional seconds before the Z, so drop the Z to compare them as strings.
            String from = since.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", "");
            List<LogLine> log = StateFiles.log(link.connection(), link.elevation(), from, settings.timeout()).stream()
                    .flatMap(line -> LogLine.parse(line).stream())
                    .map(safe::all)
                    .toList();
            listener.report(() -> logs.accept(host, log));
        });
    }

    /**
     * Reads the pending handlers.
     *
     * @param pending receives the handlers of each host that has any; never called concurrently
     */
    public RunResult handlers(BiConsumer<String, List<HandlerRef>> pending) {
        return visit((host, link, safe) -> report(host, safe.all(pending(link)), pending));
    }

    /**
     * Discards pending handlers.
     *
     * @param which {@code module/handler}, or only the handler's name; null for all handlers
     * @param dropped receives the discarded handlers of each host that had any; never called concurrently
     */
    public RunResult dropHandlers(@Nullable String which, BiConsumer<String, List<HandlerRef>> dropped) {
        return visit((host, link, safe) -> {
            List<HandlerRef> drop = pending(link).stream()
                    .filter(handler ->
                            which == null || which.equals(handler.toString()) || which.equals(handler.name()))
                    .toList();
            if (!drop.isEmpty() && !settings.dryRun()) {
                try (ApplyChannel channel = HostLock.take(
                        link,
                        operator,
                        interruption,
                        text -> listener.on(new Events.Notice(host, text, NoticeCode.WAITING)))) {
                    channel.forget(drop);
                }
            }
            report(host, safe.all(drop), dropped);
        });
    }

    private List<HandlerRef> pending(NodeLink link) throws TransportException {
        Set<String> modules = settings.modules();
        return StateFiles.pendingHandlers(link.connection(), link.elevation(), settings.timeout()).stream()
                .filter(handler -> modules.isEmpty() || modules.contains(handler.module()))
                .toList();
    }

    private void report(String host, List<HandlerRef> handlers, BiConsumer<String, List<HandlerRef>> caller) {
        if (!handlers.isEmpty()) {
            listener.report(() -> caller.accept(host, handlers));
        }
    }

    private RunResult visit(Visit visit) {
        SuilException.throwIfAny(inputs.problems(settings, directory));
        Identities identities = inputs.identities(settings);
        List<Secrets.Use> uses = directory.nodes().stream()
                .flatMap(node -> ConnectionSecrets.of(inputs.deployment(node)).stream())
                .toList();
        ChildEnvironment children = ChildEnvironment.of(inputs.revision().root(), directory.run());
        children.hide(uses.stream().map(Secrets.Use::secret));
        SuilException.throwIfAny(
                Secrets.check(uses, identities, inputs.surroundings().workers()));
        long start = System.nanoTime();
        listener.on(new Events.RunStarted(directory, settings.dryRun()));
        directory.nodes().forEach(node -> results.put(node.name(), NodeResult.NOT_REACHED));
        try (Transport transport = new Connectors(settings, listener, children)) {
            NodeLinks links = new NodeLinks(transport, interruption, identities, settings, inputs::deployment);
            int parallel = settings.parallel() > 0 ? settings.parallel() : AT_ONCE;
            Fleet.each(directory.nodes(), parallel, Integer.MAX_VALUE, node -> {
                if (!interruption.asked()) {
                    one(node, visit, links);
                }
                return true;
            });
        } finally {
            listener.on(new Events.RunEnded(result(), Optional.empty(), Duration.ofNanos(System.nanoTime() - start)));
        }
        return result();
    }

    private RunResult result() {
        return new EndedRun(directory.run(), results, interruption.asked(), List.of(), listener.failures(), List.of());
    }

    private void one(Node node, Visit visit, NodeLinks links) {
        long start = System.nanoTime();
        listener.on(new Events.NodeStarted(node.name()));
        NodeLink link = links.create();
        SafeText safe = new SafeText(List.of(link.revealer()), settings.sudoPassword());
        @Nullable NodeFailure failure = null;
        try (link) {
            link.open(inputs.deployment(node));
            link.notice()
                    .ifPresent(text ->
                            listener.on(safe.all(new Events.Notice(node.name(), text, NoticeCode.BOOTSTRAP_LOGIN))));
            visit.host(node.name(), link, safe);
        } catch (NodeFailure | TransportException | ApplyRefusedException | RuntimeException | Error e) {
            failure = NodeFailure.of(e);
        }
        NodeResult result = failure == null
                ? NodeResult.UNCHANGED
                : interruption.asked() ? NodeResult.INTERRUPTED : NodeResult.FAILED;
        synchronized (results) {
            results.put(node.name(), result);
        }
        listener.on(safe.all(
                NodeFailure.ended(node.name(), result, 0, Duration.ofNanos(System.nanoTime() - start), failure)));
    }
}
