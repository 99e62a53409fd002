package dev.suil.internal.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.internal.host.LinuxTools;
import dev.suil.resource.FactSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A node that replays the files and program outputs of a real host. Fact scripts run in a real {@code /bin/sh}, with
 * their folders and search path replaced.
 */
public final class CorpusNode {

    private final Path folder;
    private final Map<String, String> moved = new LinkedHashMap<>();

    public CorpusNode(Path folder) throws IOException {
        assumeTrue(LinuxTools.canApply(), "needs Linux with flock");
        this.folder = folder;
        Files.createDirectories(folder.resolve("bin"));
    }

    /** Adds a file that scripts see at {@code path}. */
    public CorpusNode file(String path, String text) throws IOException {
        Path file = folder.resolve(path.substring(1));
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return moves(path);
    }

    /** Redirects {@code path} in scripts to this node's folder. */
    public CorpusNode moves(String path) {
        moved.put(path, folder.resolve(path.substring(1)).toString());
        return this;
    }

    /** Adds a program that runs the awk script {@code program} on a tab-separated table. */
    public CorpusNode program(String name, List<String> table, String program) throws IOException {
        Path rows = folder.resolve(name + ".table");
        Files.write(rows, table);
        Path code = folder.resolve(name + ".awk");
        Files.writeString(code, program);
        Path file = folder.resolve("bin").resolve(name);
        Files.writeString(file, "#!/bin/sh\nexec awk -F '\\t' -f " + code + " " + rows + " \"$@\"\n");
        if (!file.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + file + " executable");
        }
        return this;
    }

    /** The facts that the source reads from this node. */
    public <K, V> Map<K, V> read(FactSource<K, V> source, List<K> keys) {
        String script = source.script(keys);
        for (Map.Entry<String, String> move : moved.entrySet()) {
            script = script.replace(move.getKey(), move.getValue());
        }
        return source.parse(run(script), keys);
    }

    private byte[] run(String script) {
        try {
            Path file = folder.resolve("script");
            Files.writeString(file, script);
            Path out = folder.resolve("out");
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of("/bin/sh", file.toString())))
                    .redirectOutput(out.toFile())
                    .redirectError(folder.resolve("err").toFile());
            builder.environment().put("PATH", folder.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin");
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("the script does not end");
            }
            if (process.exitValue() != 0) {
                throw new AssertionError("status " + process.exitValue() + ": "
                        + new String(Files.readAllBytes(folder.resolve("err")), UTF_8));
            }
            return Files.readAllBytes(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
