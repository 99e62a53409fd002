package dev.suil.cli;

import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.transport.mina.SshClasses;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code suil} program. */
public final class Main {

    private Main() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        if (List.of(args).contains("apply")) {
            SshClasses.loadInBackground();
        }
        System.setProperty("picocli.disable.closures", "true"); // or it searches all jars for Groovy
        // The start script sets these properties, because Java detects a terminal only if all three streams are
        // terminals.
        boolean terminal = Boolean.getBoolean("suil.terminal");
        boolean errTerminal = Boolean.getBoolean("suil.terminal.err");
        ProcessContext context = new ProcessContext(
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                System.getenv(),
                Path.of("").toAbsolutePath(),
                terminal,
                errTerminal,
                Boolean.getBoolean("suil.terminal.in"));
        System.exit(run(List.of(args), context));
    }

    /**
     * Runs a command inside this process. Does not touch the process's own streams, environment or working directory.
     * The tests call every release by this signature.
     *
     * @param args the arguments, including the command's name
     * @param directory the working directory, absolute
     * @return the exit code
     */
    public static int run(
            List<String> args,
            InputStream in,
            OutputStream out,
            OutputStream err,
            Map<String, String> env,
            Path directory) {
        return run(args, new ProcessContext(in, out, err, env, directory, false));
    }

    /** Runs a command inside this process. */
    public static int run(List<String> args, ProcessContext context) {
        Output out = new Output(context.out());
        Output err = new Output(context.err());
        int exitCode;
        if (args.equals(List.of("--version")) || args.equals(List.of("-V"))) {
            out.stream().println("suil " + version()); // handled first, because it depends on nothing else
            exitCode = ExitCode.OK;
        } else {
            exitCode = new Dispatcher(context, out.stream(), err.stream()).run(args);
        }
        @Nullable String lost = out.finish();
        if (lost != null) {
            err.stream().println(Messages.text("Main.outputFailed", lost));
            exitCode = exitCode == ExitCode.OK ? ExitCode.FAILED : exitCode;
        }
        err.finish();
        return exitCode;
    }

    /** The version of the installed program: the version in the jar, or that of the sources if there is no jar. */
    static String version() {
        String packaged = Main.class.getPackage().getImplementationVersion();
        return packaged != null ? packaged : Bundled.text(Main.class, "version").strip();
    }
}
