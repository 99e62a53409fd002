package dev.suil.ssh.internal.engine.fleet;

import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.settings.HostCommand;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.CommandText;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.shell.StreamedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the command of an {@code exec} on a host, and connects it to its input and output.
 *
 * @param shared the input, if several nodes read it
 */
record CommandVisit(
        HostCommand command, @Nullable SharedInput shared, Duration limit, Reports listener, Interruption interruption)
        implements EachHost.Visit {

    @Override
    public void host(String node, NodeLink link, SafeText safe)
            throws NodeFailure, TransportException, ApplyRefusedException {
        Path folder = command.outputFolder();
        if (folder == null) {
            check(run(node, link, safe, command.output()), null);
            return;
        }
        Path partial = folder.resolve(node + ".partial");
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            // A temporary file is private from its start.
            Files.move(Files.createTempFile(folder, ".suil", ""), partial, StandardCopyOption.ATOMIC_MOVE);
            try (OutputStream file = Files.newOutputStream(partial)) {
                check(run(node, link, safe, file), Messages.text("CommandVisit.partial", partial));
            }
            Files.move(partial, folder.resolve(node), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new NodeFailure(
                    Messages.text(
                            "StreamedCommand.cannotWrite", NodeFailure.of(e).getMessage()),
                    Messages.text("CommandVisit.folderHint", folder));
        }
    }

    private int run(String node, NodeLink link, SafeText safe, @Nullable OutputStream bytes)
            throws NodeFailure, TransportException, ApplyRefusedException {
        BiConsumer<String, String> lines = command.lines();
        CommandText text = new CommandText(
                lines == null ? null : some -> listener.report(() -> lines.accept(node, safe.ofOutput(some))));
        long start;
        int status;
        try (text;
                ApplyChannel channel = ApplyChannel.unlocked(link.connection(), link.elevation(), 0)) {
            StreamedCommand running = new StreamedCommand(channel, input());
            start = System.nanoTime();
            Interruption.Hook hook =
                    interruption.onStop(() -> running.breakInput(Messages.text("CommandVisit.interrupted")));
            try (hook) {
                status = running.run(
                        command.script(),
                        command.user(),
                        limit,
                        bytes == null ? text : bytes,
                        bytes == null ? null : text);
            }
        } catch (IOException e) {
            throw new NodeFailure(String.valueOf(e.getMessage()), null);
        }
        text.loss().ifPresent(loss -> listener.on(new Events.Notice(node, loss, NoticeCode.OUTPUT_CUT)));
        listener.on(new Events.CommandEnded(
                node, status, safe.ofOutput(text.end()), Duration.ofNanos(System.nanoTime() - start)));
        return status;
    }

    private @Nullable InputStream input() throws IOException {
        SharedInput whole = shared;
        if (whole == null) {
            return command.input();
        }
        Interruption.Hook hook = interruption.onStop(() -> whole.breakOff(Messages.text("CommandVisit.interrupted")));
        try (hook) {
            return whole.open();
        }
    }

    private void check(int status, @Nullable String hint) throws NodeFailure {
        if (status == Outcome.TIMED_OUT) {
            throw new NodeFailure(
                    FailureCode.TIMED_OUT,
                    Messages.text("EachHost.timedOut", limit.toSeconds()),
                    Messages.text("EachHost.timeoutHint"));
        } else if (status != 0) {
            throw new NodeFailure(FailureCode.STEP_FAILED, Messages.text("EachHost.commandFailed", status), hint);
        }
    }
}
