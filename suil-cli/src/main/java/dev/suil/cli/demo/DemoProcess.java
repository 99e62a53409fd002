package dev.suil.cli.demo;

import dev.suil.cli.process.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The second process of suil, in which the demo's steps run. The shells of {@code connector: local} inherit their
 * environment from the process, and only the environment keeps a host's state out of {@code /var/lib/suil}.
 */
public final class DemoProcess {

    private static final String FOLDER = "suil.demo.folder";

    private DemoProcess() {}

    /** The demo's temporary folder, if this is the second process. */
    public static Optional<Path> folder() {
        return Optional.ofNullable(System.getProperty(FOLDER)).map(Path::of);
    }

    /** Runs the steps in {@code scratch}, prints their output, and returns the exit code. */
    public static int run(ProcessContext context, Path scratch) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(context, scratch)).redirectErrorStream(true);
        Map<String, String> env = builder.environment();
        env.putAll(context.env());
        // The user's own settings must not affect the demo.
        env.keySet().removeIf(name -> name.startsWith("SUIL_") && !name.equals("SUIL_LOG_COLOR"));
        env.keySet().removeIf(name -> name.startsWith("GIT_") || name.equals("XDG_CONFIG_HOME"));
        env.put("GIT_CONFIG_NOSYSTEM", "1");
        env.put("SUIL_CACHE_DIR", scratch.resolve("cache").toString());
        env.put(Demo.STATE, scratch.resolve("host/var/lib/suil").toString());
        env.put("HOME", scratch.toString());
        env.put("TMPDIR", scratch.toString());
        env.put("PATH", withoutSystemLog(scratch) + ":" + env.getOrDefault("PATH", "/usr/bin:/bin"));
        Process process = builder.start();
        try (InputStream output = process.getInputStream()) {
            process.getOutputStream().close();
            try {
                output.transferTo(context.out());
            } catch (IOException e) {
                // The reader has gone, as with 'suil demo | head'. The steps must end before their folder is deleted.
                output.readAllBytes();
            }
        }
        return process.onExit().join().exitValue();
    }

    private static List<String> command(ProcessContext context, Path scratch) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // the start script's options for a quick start
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-X"))
                .forEach(command::add);
        command.add("-Dsuil.terminal=" + context.terminal());
        command.add("-D" + FOLDER + "=" + scratch);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.suil.cli.Main", "demo"));
        return command;
    }

    /** Creates a folder with a {@code logger} that does nothing, because an apply writes to the system log. */
    private static Path withoutSystemLog(Path scratch) throws IOException {
        Path bin = Files.createDirectory(scratch.resolve("bin"));
        Path logger = Files.writeString(bin.resolve("logger"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(logger, PosixFilePermissions.fromString("rwx------"));
        return bin;
    }
}
