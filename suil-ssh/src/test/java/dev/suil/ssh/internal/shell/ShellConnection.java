package dev.suil.ssh.internal.shell;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.internal.host.LinuxTools;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs commands in a real local shell, keeping the host state in a test folder. */
public final class ShellConnection implements Connection {

    private final String shell;
    private final String login;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private boolean likeSshd;
    private @Nullable Process last;

    /**
     * @param shell the replacement for /bin/sh
     * @param login the login shell that reads the command
     */
    public ShellConnection(String shell, String login, Path state) {
        assumeTrue(LinuxTools.canApply(), "needs Linux with flock");
        this.shell = shell;
        this.login = login;
        environment.put("SUIL_NODE_STATE", state.toString());
    }

    /** The commands that start the locally installed shells. */
    static Stream<String> shells() {
        return Stream.of("/bin/dash", "/bin/bash", "/bin/busybox sh")
                .filter(shell -> Files.exists(Path.of(shell.split(" ")[0])));
    }

    public ShellConnection with(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /**
     * Gives each command a process group, so that {@link #terminate} reaches all its processes. Also merges standard
     * output and error, so that {@link #lose} closes both.
     */
    ShellConnection likeSshd() {
        likeSshd = true;
        return this;
    }

    /** Closes the pipes of the last command and leaves the command alone, as sshd does when a connection is lost. */
    void lose() throws IOException {
        Process process = Objects.requireNonNull(last);
        process.getOutputStream().close();
        process.getInputStream().close();
    }

    /** Sends SIGTERM to the process group of the last command, as sshd does when the client ends a command. */
    void terminate() throws IOException, InterruptedException {
        String group = "-" + Objects.requireNonNull(last).pid();
        new ProcessBuilder("kill", "-TERM", "--", group).start().waitFor();
    }

    @Override
    public String user() {
        return "deploy";
    }

    @Override
    public Exec exec(String command) throws TransportException {
        List<String> words = new ArrayList<>(List.of(login, "-c", command.replace("/bin/sh", shell)));
        if (likeSshd) {
            words.add(0, "setsid");
        }
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().putAll(environment);
        builder.redirectErrorStream(likeSshd);
        try {
            Process process = builder.start();
            last = process;
            return new ShellExec(process);
        } catch (IOException e) {
            throw new TransportFailure(Kind.LOST, "cannot start", "", e);
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}

    private record ShellExec(Process process) implements Exec {
        @Override
        public OutputStream stdin() {
            return process.getOutputStream();
        }

        @Override
        public InputStream stdout() {
            return process.getInputStream();
        }

        @Override
        public InputStream stderr() {
            return process.getErrorStream();
        }

        @Override
        public OptionalInt await(Duration limit) {
            try {
                return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)
                        ? OptionalInt.of(process.exitValue())
                        : OptionalInt.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return OptionalInt.empty();
            }
        }

        /** Returns false for a process that has exited, even if it is still a zombie. */
        private static boolean holdsFiles(ProcessHandle process) {
            try {
                return !Files.readString(Path.of("/proc/" + process.pid() + "/stat"))
                        .contains(") Z ");
            } catch (IOException e) {
                return false;
            }
        }

        /**
         * Kills the processes first, because a stream cannot be closed while it is being read. Then waits for them,
         * because a killed process can keep the host lock for a moment.
         */
        @Override
        public void close() {
            List<ProcessHandle> processes = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                    .toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            while (processes.stream().anyMatch(ShellExec::holdsFiles)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            for (AutoCloseable stream : List.of(stdin(), stdout(), stderr())) {
                try {
                    stream.close();
                } catch (Exception e) {
                    // already gone
                }
            }
        }
    }
}
