package dev.suil.cli.testing;

import dev.suil.cli.Main;
import dev.suil.cli.process.ProcessContext;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code suil} command. It runs in this process, with its own home and settings and an empty standard input.
 *
 * @param folder the working directory
 * @param env the environment
 */
public record SuilCommand(Path folder, Map<String, String> env) {

    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    private static final Pattern PLAIN_LINE = Pattern.compile("suil(?: +(?:'[^']*'|[\\w.,:=/@%-]+))*");

    public SuilCommand {
        env = Map.copyOf(env);
    }

    /** A command that starts in {@code folder} and uses {@code home} as its home folder. */
    public static SuilCommand in(Path folder, Path home) {
        return new SuilCommand(
                folder,
                Map.of(
                        "PATH", Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin"),
                        "HOME", home.toString(),
                        "XDG_CACHE_HOME", home.resolve("cache").toString(),
                        "TZ", "UTC",
                        "NO_COLOR", "1"));
    }

    public SuilCommand with(Map<String, String> settings) {
        Map<String, String> more = new LinkedHashMap<>(env);
        more.putAll(settings);
        return new SuilCommand(folder, more);
    }

    public SuilCommand with(String name, String value) {
        return with(Map.of(name, value));
    }

    /** The result of a command. */
    public record Result(int exit, String out, String err) {
        /** Standard output, then standard error. */
        public String all() {
            return out + err;
        }
    }

    /**
     * Starts the command in a new process.
     *
     * @param printed the file for standard output and standard error
     */
    public Process start(Path printed, String... arguments) throws IOException {
        return process(arguments)
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
    }

    /** Prepares a new process for the command. */
    public ProcessBuilder process(String... arguments) {
        return process(classPath(), List.of(arguments));
    }

    /** That of the tests. It is absolute, because a process starts in another folder. */
    public static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private ProcessBuilder process(String classPath, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                Main.class.getName()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().clear();
        builder.environment().putAll(env);
        return builder;
    }

    /** Runs a command line that starts with {@code suil}. Words can be in single quotes. */
    public Result line(String line) {
        return run(arguments(line));
    }

    /** The words after {@code suil}. */
    public static String[] arguments(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            words.add(word.group(1) != null ? word.group(1) : word.group(2));
        }
        if (words.isEmpty() || !words.get(0).equals("suil")) {
            throw new IllegalArgumentException(line);
        }
        return words.subList(1, words.size()).toArray(String[]::new);
    }

    /**
     * Runs a script in bash, with {@code suil} on the path. A plain suil command runs in this process, to save time.
     */
    public Result shell(String script) throws IOException {
        return isPlain(script) ? line(script) : bash(classPath(), script);
    }

    /** Whether a script is one suil command that needs no shell. */
    public static boolean isPlain(String script) {
        return PLAIN_LINE.matcher(script).matches();
    }

    /** Runs a script in bash, with the suil of a class path. */
    public Result bash(String classPath, String script) throws IOException {
        ProcessBuilder builder = process(classPath, List.of());
        Path bin = Files.createDirectories(Path.of(Objects.requireNonNull(env.get("HOME")), "bin"));
        Path launcher = Files.writeString(
                bin.resolve("suil"), "#!/bin/sh\nexec '" + String.join("' '", builder.command()) + "' \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        builder.environment().put("PATH", bin + File.pathSeparator + env.get("PATH"));
        Path errors = bin.resolve("errors");
        Process bash = builder.command("bash", "-eo", "pipefail", "-c", script)
                .redirectError(errors.toFile())
                .start();
        String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(bash.onExit().join().exitValue(), out, Files.readString(errors));
    }

    public Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = Main.run(
                List.of(arguments), new ProcessContext(InputStream.nullInputStream(), out, err, env, folder, false));
        return new Result(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
