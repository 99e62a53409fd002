package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** A copy of the workspace and the host that a release left behind. The host is a folder. */
final class UpgradedSite implements AutoCloseable {

    final Path workspace;
    final Path host;
    final EmbeddedNode node;
    final SuilCommand suil;
    private final Release release;

    UpgradedSite(Release release, Path folder) throws IOException {
        this(release, folder, "");
    }

    /** @param part the folder of the release that has the workspace and the host, with a slash; empty for its top */
    UpgradedSite(Release release, Path folder, String part) throws IOException {
        this.release = release;
        workspace = folder.resolve("workspace");
        host = folder.resolve("host");
        copy(part + "workspace", workspace);
        copy(part + "host", host);
        // The release wrote this secret for its owner only, and Git keeps no modes.
        if (Files.exists(host.resolve("password"))) {
            Files.setPosixFilePermissions(host.resolve("password"), PosixFilePermissions.fromString("rw-------"));
        }
        node = EmbeddedNode.builder()
                .root(host)
                .environment("HOST", host.toString())
                .environment("PATH", host.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin")
                .start();
        edit(
                "data/common.yaml",
                "deployment: .*",
                "deployment: " + new ObjectMapper().writeValueAsString(node.deployment()));
        // The tests may run on another OS family, and suil refuses a host whose family has changed.
        Files.deleteIfExists(workspace.resolve("facts/web/suil.yaml"));
        suil = SuilCommand.in(workspace, folder).with("SUIL_AGE_KEY", release.key());
    }

    /** Copies a file or folder of the release. Only the path and the owner of the host's folder change. */
    void copy(String name, Path target) throws IOException {
        Path source = release.file(name);
        Path own = host.resolveSibling("");
        String owners = ":" + Files.getOwner(own) + ":" + Files.getAttribute(own, "posix:group") + ":";
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(
                        target.resolve(source.relativize(file).toString().replace("/srv/host", host.toString())),
                        Files.readString(file)
                                .replace("/srv/host", host.toString())
                                .replace(":root:root:", owners));
            }
        }
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    /** Replaces the first match of {@code regex} in a file of the workspace. */
    void edit(String name, String regex, String replacement) throws IOException {
        Path file = workspace.resolve(name);
        String text = Files.readString(file);
        assertThat(text).containsPattern(regex);
        Files.writeString(file, text.replaceFirst(regex, Matcher.quoteReplacement(replacement)));
    }

    /** Changes the port and the password, as they were when the release saved its plan. */
    void changeData() throws IOException {
        copy("next.yaml", workspace.resolve("data/nodes/web.yaml"));
    }

    /** Runs a command that must succeed, and returns all of its output. */
    String run(String arguments) {
        SuilCommand.Result result = suil.line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    String apply(String options) {
        return run("apply --role web --scope workspace " + options);
    }

    /** Saves a plan and applies it. Returns the output of both. */
    String applyReviewed() {
        return apply("--dry-run --out ../reviewed.json") + run("apply --plan ../reviewed.json --confirm");
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
