package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Banner;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.config.JumpHost;
import dev.suil.ssh.internal.transport.config.SshConfig;
import dev.suil.ssh.internal.transport.mina.Failures;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to log in with {@code ssh}, which then stays in the background as a master. Each jump host gets an ssh of
 * its own, because {@code ssh -J} would not pass the node's settings on. The files of the attempt are in a private
 * folder until it is closed.
 */
final class MasterLogin implements AutoCloseable {

    /** A host may take several seconds to reject a password. */
    private static final Duration AUTHENTICATION = Duration.ofSeconds(30);

    /** How long a hop may take if the user may have to answer a question for the one before it. */
    private static final Duration WITH_USER = Duration.ofMinutes(2);

    private static final long POLL_MILLIS = 25;

    /** The jump hosts in the order in which they are reached, and then the node. */
    private final List<Hop> route;

    private final JumpMasters.Use jumps;
    private final Hop node;

    private final ControlSockets sockets;
    private final Path socket;
    private final UserTerminal user;
    private final Path folder;
    private final List<HostTrust> trusts = new ArrayList<>();
    private @Nullable Process process;
    private boolean closed;
    private boolean keySufficed;

    MasterLogin(
            List<Hop> route,
            JumpMasters.Use jumps,
            Map<String, String> environment,
            ControlSockets sockets,
            UserTerminal user)
            throws IOException {
        this.route = route;
        this.jumps = jumps;
        this.node = route.get(route.size() - 1);
        this.sockets = sockets;
        this.socket = sockets.newFile();
        this.user = user;
        this.folder = privateFolder(environment);
    }

    static Path privateFolder(Map<String, String> environment) throws IOException {
        // the path of a socket is limited to about 100 bytes, and ssh splits and expands the other paths
        String temporary = environment.getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir"));
        boolean fits = temporary.matches("/[\\w./-]{0,50}") && Files.isWritable(Path.of(temporary));
        return Files.createTempDirectory(Path.of(fits ? temporary : "/tmp"), "suil-");
    }

    /**
     * Logs in.
     *
     * @param ordinary the node with its ordinary settings, if these are its bootstrap settings; otherwise null
     * @param seen the key that the host has shown on another connection; null for none
     * @param keyOnly whether a key is known to be enough, so that the user is not asked for a password
     */
    MasterConnection run(
            @Nullable Hop ordinary, @Nullable HostKey seen, boolean keyOnly, Function<Credential, String> reveal)
            throws IOException, TransportException {
        for (Hop hop : route) {
            trusts.add(new HostTrust(hop, hop.jump() ? null : ordinary, hop.jump() ? null : seen, folder));
        }
        ProcessBuilder builder = sockets.shell(Bundled.script(MasterLogin.class, "login.sh"), List.of())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("output").toFile()));

        Prompts prompts = new Prompts(node, folder, user, reveal);
        try (prompts) {
            boolean asks = prompts.install(builder.environment());
            if (!asks && hasCredential()) {
                throw new IOException(Messages.text("MasterLogin.cannotRunFrom", folder.getParent()));
            }
            builder.command().addAll(command(asks, keyOnly));
            Process started = start(builder);
            if (!await(started, prompts) || started.exitValue() != 0) {
                throw failure(prompts, started.isAlive());
            }
        }
        int last = route.size() - 1;
        for (int i = 0; i < last; i++) {
            jumps.reached(i, log(i).hostKey());
        }
        SshLog log = log(last);
        keySufficed = log.keySufficed();
        MasterConnection connection = new MasterConnection(
                node, sockets, socket, new MasterConnection.Login(log.hostKey(), prompts.askedUser()));
        try {
            trusts.get(last).checkBothLogins(log.hostKey());
            trusts.get(last).accepted();
            return connection;
        } catch (IOException | TransportException e) {
            connection.close();
            throw e;
        }
    }

    /** Whether the login has worked, and needed nothing but a key. */
    boolean keySufficed() {
        return keySufficed;
    }

    private boolean hasCredential() {
        return node.deployment().password() != null || node.deployment().keyPassword() != null;
    }

    private List<String> command(boolean asks, boolean keyOnly) throws IOException {
        List<String> ssh = List.of();
        for (int i = 0; i < route.size(); i++) {
            Hop hop = route.get(i);
            List<String> options = new ArrayList<>(hop.options());
            options.addAll(trusts.get(i).options());
            options.addAll(hop.jump() ? jumps.options(i) : master());
            options.addAll(questions(hop, asks, keyOnly));
            options.add("ConnectTimeout=" + Hop.seconds(connectLimit(i)));
            if (i > 0) {
                String script = "export " + Prompts.JUMP + "=" + (i - 1) + "\nexec " + Sh.words(ssh) + "\n";
                options.add("ProxyCommand=/bin/sh " + Files.writeString(folder.resolve("jump" + i), script));
                options.add("ProxyUseFdpass=no");
            } else if (!hop.jump() && hop.deployment().proxyJump() != null) {
                options.add("ProxyCommand=none");
            }
            ssh = new ArrayList<>(List.of("ssh", "-v", "-T", "-E", logFile(i).toString()));
            for (String option : options) {
                ssh.addAll(List.of("-o", option));
            }
            if (hop.jump()) {
                SshConfig next = route.get(i + 1).config();
                ssh.addAll(List.of("-W", "[" + next.host() + "]:" + next.port()));
            } else {
                ssh.add("-N");
            }
            ssh.addAll(hop.destination());
        }
        return ssh;
    }

    private List<String> master() {
        return List.of("ControlMaster=yes", "ControlPath=" + socket, "ControlPersist=30");
    }

    private List<String> questions(Hop hop, boolean asks, boolean keyOnly) {
        Deployment deployment = hop.deployment();
        List<String> options = new ArrayList<>();
        if (hasCredential()) {
            options.add("BatchMode=no");
        } else if (!asks && !user.isPresent()) {
            options.add("BatchMode=yes");
        }
        if (hop.jump() || deployment.password() == null) {
            // after a lock-out, or on a fresh host, the key is rejected, and nobody should be asked for a password
            boolean expected = !hop.jump() && (keyOnly || deployment.bootstrap() != null);
            if (expected || !user.isPresent()) {
                options.add("PasswordAuthentication=no");
            }
            if (!hop.jump() && keyOnly) {
                options.add("KbdInteractiveAuthentication=no");
            }
        }
        return options;
    }

    /** How long a hop may wait for its host. That includes the logins to the jump hosts before it. */
    private Duration connectLimit(int hop) {
        Duration limit = node.deployment().connectTimeout().multipliedBy(hop + 1L);
        return hop > 0 && user.isPresent() ? limit.plus(WITH_USER) : limit;
    }

    private synchronized Process start(ProcessBuilder builder) throws IOException {
        if (closed) {
            throw new IOException(Messages.text("LocalConnection.connectionClosed"));
        }
        process = builder.start();
        return process;
    }

    /** Waits until ssh has gone to the background or has failed. Returns false if suil gives up on it. */
    private boolean await(Process started, Prompts prompts) throws IOException {
        long since = System.nanoTime();
        try {
            while (!started.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (prompts.serve()) {
                    since = System.nanoTime();
                }
                if (prompts.stuck() != null
                        || System.nanoTime() - since > loginLimit().toNanos()) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Duration loginLimit() {
        return connectLimit(route.size() - 1).plus(AUTHENTICATION);
    }

    /** Blames the first hop that has failed. */
    private TransportException failure(Prompts prompts, boolean running) throws IOException {
        String stuck = prompts.stuck();
        int last = route.size() - 1;
        if (stuck != null) {
            int asker = stuck.isEmpty() ? last : Integer.parseInt(stuck);
            TransportException rejected = withBanner(log(asker).rejected(route.get(asker), prompts), route.get(asker));
            return asker == last ? rejected : JumpHost.blame(rejected);
        } else if (running) {
            // a banner may say what the host is waiting for
            String output = new SshLog(folder.resolve("output")).errors();
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text(
                                    "Failures.loginTimedOut",
                                    node.config().user() + "@" + node.label(),
                                    loginLimit().toSeconds() + " s")
                            + (output.isEmpty() ? "" : Messages.text("SshLog.reports", output)),
                    Messages.text("SshLog.failedHint"));
        }
        for (int i = 0; i < last; i++) {
            SshLog log = log(i);
            String refusal = log.find("(?:open failed|forwarding request failed): (.*)");
            if (refusal != null) {
                Hop next = route.get(i + 1);
                return new TransportFailure(
                        Kind.UNREACHABLE,
                        Messages.text(
                                "ProxyJump.cannotReachPort",
                                route.get(i).label(),
                                next.label(),
                                next.config().host(),
                                next.config().port(),
                                refusal),
                        Messages.text("ProxyJump.unreachableHint"));
            } else if (!log.loggedIn() && !log.errors().isEmpty()) {
                return JumpHost.blame(failure(i, prompts));
            }
        }
        return failure(last, prompts);
    }

    private TransportException failure(int index, Prompts prompts) throws IOException {
        Hop hop = route.get(index);
        SshLog log = log(index);
        // an error in the options comes before the log is opened, and those of a ProxyCommand never go there
        SshLog output = new SshLog(folder.resolve("output"));
        TransportException failure = (log.errors().isEmpty() ? output : log).failure(hop, trusts.get(index), prompts);
        String proxy = hop.config().proxyCommand();
        if (index > 0 || proxy == null || !Failures.isHungUp(failure)) {
            return log.errors().isEmpty() ? failure : withBanner(failure, hop);
        }
        String why = output.errors().isEmpty() ? "" : " (" + output.errors() + ")";
        return new TransportFailure(
                Kind.UNREACHABLE,
                Messages.text("ProxyCommand.cannotConnect", hop.label(), proxy, why),
                Messages.text("Dialer.proxyCommandHint"));
    }

    /** ssh prints a banner, and does not log it. */
    private TransportException withBanner(TransportException failure, Hop hop) throws IOException {
        return new Banner(new SshLog(folder.resolve("output")).errors())
                .explain(failure, hop.config().user() + "@" + hop.label());
    }

    private Path logFile(int hop) {
        return folder.resolve("log" + hop);
    }

    private SshLog log(int hop) throws IOException {
        return new SshLog(logFile(hop));
    }

    /** Ends the login if it is still running, and deletes its files. Another thread may call this. */
    @Override
    public synchronized void close() {
        closed = true;
        if (process != null && process.isAlive()) {
            List<ProcessHandle> helpers = process.descendants().toList();
            process.destroy();
            helpers.forEach(ProcessHandle::destroy);
        }
        // the helpers may still be deleting their own files
        for (int tries = 0; tries < 3 && Files.exists(folder); tries++) {
            try {
                FileTrees.delete(folder);
            } catch (IOException | UncheckedIOException e) {
                // the folder is private, and holds no secret
            }
        }
    }
}
