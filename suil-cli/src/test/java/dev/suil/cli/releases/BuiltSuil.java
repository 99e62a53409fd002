package dev.suil.cli.releases;

import dev.suil.cli.Main;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.HostNetwork;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One side of the subject {@code releases}. {@code -Dsuil.old=COMMIT} and {@code -Dsuil.new=COMMIT} choose other sides
 * than the last release and this checkout. It runs in this process, with a class loader of its own.
 *
 * @param checkout its sources and its manual
 */
public record BuiltSuil(Path checkout, ClassLoader classes) {

    private static final Path BUILDS = Path.of(System.getProperty("user.home"), ".cache/suil-releases");
    private static final String JAR = "suil-cli/target/suil-cli.jar";
    private static final Map<String, BuiltSuil> LOADED = new ConcurrentHashMap<>();

    public static BuiltSuil oldSide() {
        return of(System.getProperty("suil.old", Release.last().commit()));
    }

    public static BuiltSuil newSide() {
        String commit = System.getProperty("suil.new", "");
        return commit.isEmpty() ? new BuiltSuil(Path.of(".."), Main.class.getClassLoader()) : of(commit);
    }

    public static BuiltSuil of(String revision) {
        return LOADED.computeIfAbsent(revision, unknown -> {
            try {
                Path checkout = build(revision);
                URL jar = checkout.resolve(JAR).toUri().toURL();
                return new BuiltSuil(
                        checkout, new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Builds a commit once for all runs on this machine. */
    private static Path build(String revision) throws IOException {
        String commit = bash(
                "git rev-parse -q --verify \"$1^{commit}\" || { echo \"no commit $1: run git fetch --unshallow\"; exit 1; }",
                revision);
        Path checkout = Files.createDirectories(BUILDS).resolve(commit);
        try (FileChannel lock = FileChannel.open(
                BUILDS.resolve(commit + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            bash("""
                    [ ! -e "$2/built" ] || exit 0
                    rm -rf "$2"; mkdir "$2"
                    git archive "$1" | tar -C "$2" -xf -
                    cd "$2"
                    mvn -q -B -Dquick -Dmaven.test.skip=true -pl suil-cli -am package
                    touch built""", commit, checkout.toString());
        }
        return checkout;
    }

    private static String bash(String script, String... arguments) {
        ProcessBuilder bash = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script, "bash");
        bash.command().addAll(List.of(arguments));
        return HostNetwork.run(bash.directory(Path.of("..").toFile())).strip();
    }

    /** Runs a script in bash, with this side as {@code suil}. */
    public SuilCommand.Result shell(SuilCommand where, String script) throws IOException {
        return where.bash(
                checkout.startsWith(BUILDS) ? checkout.resolve(JAR).toString() : SuilCommand.classPath(), script);
    }

    /** Starts a release in a process of its own, so that a test can kill it. */
    Process start(SuilCommand where, String... arguments) throws IOException {
        ProcessBuilder process =
                where.process(arguments).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        process.command()
                .replaceAll(word -> word.equals(SuilCommand.classPath())
                        ? checkout.resolve(JAR).toString()
                        : word);
        return process.start();
    }

    /** Runs a command in the folder and with the environment of {@code where}. */
    public SuilCommand.Result run(SuilCommand where, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            Object exit = classes.loadClass(Main.class.getName())
                    .getMethod(
                            "run",
                            List.class,
                            InputStream.class,
                            OutputStream.class,
                            OutputStream.class,
                            Map.class,
                            Path.class)
                    .invoke(
                            null,
                            List.of(arguments),
                            InputStream.nullInputStream(),
                            out,
                            err,
                            where.env(),
                            where.folder());
            return new SuilCommand.Result(
                    (Integer) exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot run the suil in " + checkout, e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** This checkout, with the resources in {@code folder} in place of its own. */
    public static BuiltSuil withResources(Path folder) throws IOException {
        List<URL> path = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new BuiltSuil(
                Path.of(".."), new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()));
    }
}
