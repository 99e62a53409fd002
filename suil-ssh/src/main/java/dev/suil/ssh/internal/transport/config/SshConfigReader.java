package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the ssh configuration for a host with {@code ssh -G}: only {@code ssh} itself handles {@code Match},
 * {@code Include} and the other rules exactly. If {@code ssh} is not installed, {@link ConfigFile} reads the file.
 */
public final class SshConfigReader {

    /** Long enough for the programs that {@code Match exec} runs. */
    private static final int SECONDS = 20;

    /** Null to use nothing of this user or machine. */
    private final @Nullable String program;

    private final Map<String, String> environment;
    private final ChildEnvironment children;
    private final Map<Asked, SshConfig> lastRead = new ConcurrentHashMap<>();

    private record Asked(SshAddress address, @Nullable String file) {}

    public SshConfigReader(@Nullable String program, Map<String, String> environment, ChildEnvironment children) {
        this.children = children;
        this.program = program;
        this.environment = Map.copyOf(environment);
    }

    /** Reads only a file that the node's data names, and adds no keys, known hosts or agent. */
    public static SshConfigReader withoutUser() {
        return new SshConfigReader(null, Map.of(), ChildEnvironment.withoutWorkspace());
    }

    /** Reads the configuration for a node or one of its jump hosts, from the file that the node's data names. */
    public SshConfig read(Deployment deployment, SshAddress address) throws TransportException {
        String file = deployment.configFile();
        try {
            SshConfig config =
                    read(address.host(), address.user(), address.port(), file == null ? null : SshConfig.path(file));
            lastRead.put(new Asked(address, file), config);
            return config;
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("Dialer.unreadableConfig", address.host(), e.getMessage()),
                    children.withNote(Messages.text("Dialer.configHint")),
                    e);
        }
    }

    /** The address and port of a node, as its configuration was last read. */
    public String address(Deployment node) throws TransportException {
        return lastRead(node).hostAndPort();
    }

    SshConfig lastRead(Deployment node) throws TransportException {
        SshAddress address = new SshAddress(node.user(), node.host(), node.port());
        @Nullable SshConfig known = lastRead.get(new Asked(address, node.configFile()));
        return known != null ? known : read(node, address);
    }

    /**
     * Reads the configuration for a host.
     *
     * @param name the host as a user would pass it to {@code ssh}
     * @param user the user to connect as; null for the configured one
     * @param port the port to connect to; null for the configured one
     * @param file the file to read instead of {@code ~/.ssh/config}; null for the default
     * @throws IOException if the configuration is not valid; the message names the problem
     */
    public SshConfig read(String name, @Nullable String user, @Nullable Integer port, @Nullable Path file)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(String.valueOf(program), "-G"));
        if (file != null) {
            command.addAll(List.of("-F", file.toString()));
        }
        if (user != null) {
            command.addAll(List.of("-l", user));
        }
        if (port != null) {
            command.addAll(List.of("-p", port.toString()));
        }
        // a host name that begins with a dash must not become an option
        command.addAll(List.of("--", name));
        Map<String, List<String>> options = program == null ? null : ask(command);
        boolean fromClient = options != null;
        if (options == null) {
            options = withoutClient(name, file);
            if (user != null) {
                options.put("user", List.of(user));
            }
            if (port != null) {
                options.put("port", List.of(port.toString()));
            }
        }
        return SshConfig.of(name, options, environment, fromClient);
    }

    /** Runs {@code ssh -G} and returns the options; null if {@code ssh} cannot be started. */
    private @Nullable Map<String, List<String>> ask(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        children.clean(builder.environment());
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.redirectErrorStream(true);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return null;
        }
        try {
            // A command run by Match exec may hang. Kill the process only if it times out, because killing a finished
            // process would close its output while it is still being read.
            CompletableFuture<Process> unused = process.onExit()
                    .orTimeout(SECONDS, TimeUnit.SECONDS)
                    .whenComplete((done, late) -> {
                        if (late != null) {
                            process.destroyForcibly();
                        }
                    });
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status != 0) {
                throw new IOException(Messages.text("SshConfigReader.sshCannotReadConfiguration", output.strip()));
            }
            return parse(output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(Messages.text("SshConfigReader.interrupted"), e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Map<String, List<String>> parse(String output) {
        Map<String, List<String>> options = new LinkedHashMap<>();
        output.lines().forEach(line -> {
            int blank = line.indexOf(' ');
            if (blank > 0) {
                options.computeIfAbsent(line.substring(0, blank), key -> new ArrayList<>())
                        .add(line.substring(blank + 1));
            }
        });
        return options;
    }

    private Map<String, List<String>> withoutClient(String name, @Nullable Path file) throws IOException {
        Map<String, List<String>> options = new LinkedHashMap<>();
        Path config = file == null ? Path.of(System.getProperty("user.home"), ".ssh", "config") : file;
        if (file != null || program != null && Files.exists(config)) {
            try {
                options.putAll(ConfigFile.read(config, name));
            } catch (TextFiles.NotUtf8Exception e) {
                throw new IOException(config + ": " + e.getMessage(), e);
            }
        }
        options.computeIfPresent(
                "hostname",
                (key, host) -> List.of(
                        host.get(0).replace("%h", name).replace("%%", "%").toLowerCase(Locale.ROOT)));
        if (program != null) {
            ConfigFile.defaults().forEach(options::putIfAbsent);
        }
        return options;
    }
}
