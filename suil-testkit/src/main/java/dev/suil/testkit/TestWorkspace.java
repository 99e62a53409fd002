package dev.suil.testkit;

import dev.suil.Directory;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A workspace for tests, as a set of files. Immutable: each method returns a new workspace with one more file. If the
 * file exists, the new one replaces it. Pass each line as a separate argument, without a line ending.
 */
public final class TestWorkspace {

    private final Map<String, byte[]> files;

    private TestWorkspace(Map<String, byte[]> files) {
        this.files = files;
    }

    /** A workspace with only an empty {@code data/common.yaml}. */
    public static TestWorkspace empty() {
        return new TestWorkspace(Map.of()).common();
    }

    public TestWorkspace common(String... lines) {
        return file("data/common.yaml", lines);
    }

    public TestWorkspace role(String role, String... lines) {
        return file("data/roles/" + role + ".yaml", lines);
    }

    public TestWorkspace node(String node, String... lines) {
        return file("data/nodes/" + node + ".yaml", lines);
    }

    /** Sets the site's data for a module: {@code data/modules/<module>.yaml}. */
    public TestWorkspace data(String module, String... lines) {
        return file("data/modules/" + module + ".yaml", lines);
    }

    /** Sets an OS layer: {@code data/os/<family>/<release>.yaml}. */
    public TestWorkspace os(String family, String release, String... lines) {
        return file("data/os/" + family + "/" + release + ".yaml", lines);
    }

    /** Adds a file to a module's folder: {@code modules/<module>/<path>}. */
    public TestWorkspace module(String module, String path, String... lines) {
        return file("modules/" + module + "/" + path, lines);
    }

    /** Sets a node's cached OS: {@code facts/<node>/suil.yaml}. */
    public TestWorkspace knownOs(String node, String family, String release) {
        return file("facts/" + node + "/suil.yaml", "family: " + family, "release: '" + release + "'");
    }

    public TestWorkspace file(String path, String... lines) {
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            text.append(line).append('\n');
        }
        return file(path, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a file with arbitrary binary content. */
    public TestWorkspace file(String path, byte[] content) {
        Map<String, byte[]> more = new LinkedHashMap<>(files);
        more.put(path, content.clone());
        return new TestWorkspace(more);
    }

    /** Adds all files from a folder on disk under {@code path}. */
    public TestWorkspace folder(String path, Path folder) {
        TestWorkspace with = this;
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                with = with.file(path + "/" + name, Files.readAllBytes(file));
            }
            return with;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes all files under {@code folder} and returns it. Creates the folder if necessary. */
    public Path writeTo(Path folder) {
        try {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path path = folder.resolve(file.getKey()).normalize();
                if (!path.startsWith(folder.normalize())) {
                    throw new IllegalArgumentException(file.getKey() + " is not below the workspace");
                }
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Resolves a run of this workspace in a temporary folder, which is deleted afterwards.
     *
     * @throws dev.suil.SuilException if the data is invalid; it lists all problems
     */
    public Directory resolve(Run run) {
        return inFolder(folder -> Suil.resolve(folder, run));
    }

    interface Step<T> {
        T run(Path folder) throws IOException;
    }

    /** Runs {@code step} on a temporary folder with these files. */
    <T> T inFolder(Step<T> step) {
        try {
            Path folder = Files.createTempDirectory("suil-workspace");
            try {
                return step.run(writeTo(folder));
            } finally {
                FileTrees.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The paths of all files, in the order in which they were added. */
    public List<String> paths() {
        return List.copyOf(files.keySet());
    }
}
