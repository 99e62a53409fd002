package dev.suil.cli.testing;

import dev.suil.cli.Main;
import dev.suil.cli.process.ProcessContext;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs suil, but pauses it when its output contains a chosen event. Then it prints {@link #HELD} and waits for a line
 * on standard input. The first argument is a substring of the event's line. The second is the number of such lines to
 * skip.
 */
public final class HeldSuil {

    /** The line that reports that suil is paused. */
    public static final String HELD = "held";

    private HeldSuil() {}

    /**
     * Starts suil.
     *
     * @param errors the file for standard error
     * @param event a substring of the line at which suil pauses
     * @param passing the number of such lines to skip
     */
    public static Process start(SuilCommand suil, Path errors, String event, int passing, String... arguments)
            throws IOException {
        // Absolute, because suil starts in its workspace.
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                HeldSuil.class.getName(),
                event,
                Integer.toString(passing)));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(suil.folder().toFile()).redirectError(errors.toFile());
        builder.environment().putAll(suil.env());
        return builder.start();
    }

    public static void main(String[] args) {
        OutputStream out = new Gate(new FileOutputStream(FileDescriptor.out), args[0], Integer.parseInt(args[1]));
        ProcessContext context = new ProcessContext(
                InputStream.nullInputStream(),
                out,
                new FileOutputStream(FileDescriptor.err),
                System.getenv(),
                Path.of("").toAbsolutePath(),
                false);
        System.exit(Main.run(List.copyOf(Arrays.asList(args).subList(2, args.length)), context));
    }

    private static final class Gate extends FilterOutputStream {
        private final String event;
        private int passing;
        private final StringBuilder line = new StringBuilder();

        Gate(OutputStream out, String event, int passing) {
            super(out);
            this.event = event;
            this.passing = passing;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            line.append(new String(bytes, offset, length, StandardCharsets.UTF_8));
            int end = line.lastIndexOf("\n");
            if (end < 0) {
                return;
            }
            boolean reported = line.substring(0, end).contains(event);
            line.delete(0, end + 1);
            if (reported && passing-- == 0) {
                out.write((HELD + "\n").getBytes(StandardCharsets.UTF_8));
                out.flush();
                while (System.in.read() > '\n') {
                    // wait for the end of the line, or of the input
                }
            }
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }
    }
}
