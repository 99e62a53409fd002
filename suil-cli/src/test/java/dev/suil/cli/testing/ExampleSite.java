package dev.suil.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A copy of a workspace with real hosts as nodes. */
public final class ExampleSite {

    private static final Path SITE = Path.of("src/test/resources/nodes/site");

    private final Path folder;
    private final Path home;
    private final Path knownHosts;

    private ExampleSite(Path folder, Path home, Path knownHosts) {
        this.folder = folder;
        this.home = home;
        this.knownHosts = knownHosts;
    }

    /** Copies {@code nodes/site} to {@code scratch}, without its nodes. Uses the known host keys of {@code anyHost}. */
    public static ExampleSite in(Path scratch, Host anyHost) {
        return copy(SITE, scratch, anyHost);
    }

    /** Like {@link #in}, but copies {@code workspace}. */
    public static ExampleSite copy(Path workspace, Path scratch, Host anyHost) {
        try {
            Path folder = scratch.resolve("site");
            try (Stream<Path> all = Files.walk(workspace)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    Path path = workspace.relativize(file);
                    if (!path.startsWith("data/nodes")) {
                        Path target = folder.resolve(path.toString());
                        Files.createDirectories(Objects.requireNonNull(target.getParent()));
                        Files.copy(file, target);
                    }
                }
            }
            Files.createDirectories(folder.resolve("data/nodes"));
            Path knownHosts = Files.copy(Path.of(anyHost.knownHosts()), scratch.resolve("known_hosts"));
            return new ExampleSite(folder, Files.createDirectories(scratch.resolve("home")), knownHosts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds {@code host} as a web server. */
    public ExampleSite web(Host host, String... more) {
        return node(host, "web", "deploy", more);
    }

    /** Adds {@code host} as a node, with extra lines for its file. */
    public ExampleSite node(Host host, String role, String user, String... more) {
        boolean emulated = host.name().startsWith("vm-");
        String text = """
                role: %s
                deployment:
                  ssh_host: %s
                  ssh_user: %s
                  ssh_key: %s
                  ssh_known_hosts_file: %s
                  ssh_accept_unknown_hosts: no
                  ssh_connect_timeout: %d
                  ssh_keepalive: %d
                """.formatted(
                role, host.address(), user, host.identityFile(), knownHosts, emulated ? 120 : 5, emulated ? 120 : 2);
        return file("data/nodes/" + host.name() + ".yaml", text + String.join("\n", more) + "\n");
    }

    public ExampleSite file(String path, String text) {
        try {
            Path file = folder.resolve(path);
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.writeString(file, text);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The workspace. */
    public Path folder() {
        return folder;
    }

    public SuilCommand suil() {
        return SuilCommand.in(folder, home);
    }

    /** Runs an apply, which must succeed. */
    public SuilCommand.Result apply(String... selection) {
        SuilCommand.Result result = suil().run(applyArguments(selection));
        assertThat(result.exit()).as(result.all()).isZero();
        return result;
    }

    /** Applies to all nodes, and returns how many processes the host has started meanwhile. */
    public int processes(RealNodes nodes, String host) {
        String last = "read -r _ _ _ _ last </proc/loadavg; echo $last";
        int before = Integer.parseInt(nodes.shell(host, last).strip());
        SuilCommand.Result result = suil().run(applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isZero();
        return Integer.parseInt(nodes.shell(host, last).strip()) - before - 1; // one process reads the number
    }

    public static String[] applyArguments(String... selection) {
        return Stream.concat(Stream.of("apply", "--confirm"), Stream.of(selection))
                .toArray(String[]::new);
    }

    /** The folders of the recorded runs. */
    public List<Path> runs() throws IOException {
        Path runs = folder.resolve(".runs");
        if (!Files.exists(runs)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(runs)) {
            return folders.filter(run -> !run.getFileName().toString().startsWith("."))
                    .toList();
        }
    }

    /** The record of a node in the last run. */
    public String lastRecord(String node) {
        try (Stream<Path> runs = Files.list(folder.resolve(".runs"))) {
            List<Path> records = runs.map(run -> run.resolve(node).resolve("record.json"))
                    .filter(Files::exists)
                    .sorted()
                    .toList();
            assertThat(records).as("records of %s", node).isNotEmpty();
            return Files.readString(records.get(records.size() - 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
