package dev.suil.bench;

import dev.suil.Directory;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Compares resolving a fleet with only parsing its files, with the same library and the same number of threads. The JVM
 * uses the same memory settings as the start script. For a cold start add {@code -bm ss -wi 0 -i 1 -f 5}.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
        value = 2,
        jvmArgs = {"-Xmx2g", "-XX:+UseSerialGC", "-Xmn48m", "-XX:+UseTransparentHugePages"})
public class ResolveBenchmark {

    /** The workspace folder. If it is not set, a fleet of size {@link #nodes} is written to a temporary folder. */
    @Param("")
    public String folder = "";

    @Param({"1000", "10000"})
    public int nodes;

    @Param({"1", "2"})
    public int threads;

    private final TemporaryFleet temporary = new TemporaryFleet();
    private Path workspace = Path.of("");
    private List<Path> files = List.of();
    private ForkJoinPool pool = ForkJoinPool.commonPool();

    /** Finds the files. */
    @Setup(Level.Trial)
    public void prepare() throws IOException {
        workspace = folder.isEmpty() ? temporary.write(root -> new GeneratedFleet(root).write(nodes)) : Path.of(folder);
        try (Stream<Path> all = Files.walk(workspace)) {
            files = all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
        pool = new ForkJoinPool(threads); // limits the threads of parallel streams
    }

    /** Deletes the generated fleet. */
    @TearDown(Level.Trial)
    public void remove() throws IOException {
        pool.shutdown();
        temporary.delete();
    }

    /** Resolves all nodes in the fleet. */
    @Benchmark
    public Directory resolve() {
        return pool.submit(() -> Suil.resolve(workspace, Run.all())).join();
    }

    /** Loads all files into maps, lists and scalars with the YAML library. */
    @Benchmark
    public long load() {
        LoadSettings settings = settings();
        return each(bytes -> new Load(settings).loadFromString(text(bytes)));
    }

    /** Parses all files into the YAML library's node trees, which have locations but no constructed values. */
    @Benchmark
    public long compose() {
        LoadSettings settings = settings();
        return each(bytes -> new Compose(settings).composeString(text(bytes)));
    }

    /** Reads all files with suil's reader, to measure the parsing part of resolution. */
    @Benchmark
    public long read() {
        return each(bytes -> YamlReader.readLayer(bytes, "file"));
    }

    private long each(Function<byte[], Object> parse) {
        return pool.submit(() -> files.parallelStream()
                        .mapToLong(file -> parse.apply(bytes(file)).hashCode() & 1)
                        .sum())
                .join();
    }

    private static LoadSettings settings() {
        return LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setBufferSize(2048)
                .build();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
