package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.cli.arguments.Arguments;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.Pager;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.process.Settings;
import dev.suil.cli.process.Terminal;
import dev.suil.cli.render.Annotations;
import dev.suil.cli.render.ProblemText;
import dev.suil.cli.render.Times;
import dev.suil.cli.render.WrappingStream;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.nix.NixRun;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Wrapping;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command with its arguments.
 *
 * @param arguments the parsed arguments
 * @param context the process's environment and input
 * @param out standard output
 * @param err standard error
 * @param directory the folder that suil was started in, or the folder given with {@code -C}; relative paths are
 *     resolved against it
 * @param suil runs other suil commands
 * @param opened the workspace if it is open already
 */
public record Invocation(
        Arguments arguments,
        ProcessContext context,
        PrintStream out,
        PrintStream err,
        Path directory,
        Nested suil,
        @Nullable OpenWorkspace opened) {

    /** Runs a complete suil command line inside this process. */
    public interface Nested {
        int run(List<String> arguments, ProcessContext context);
    }

    /** The workspace: {@link #directory}, or the nearest parent folder that is a workspace. */
    public Path workspace() {
        return workspace(directory);
    }

    /** The workspace that contains {@code directory}; {@code directory} itself if there is none. */
    static Path workspace(Path directory) {
        for (@Nullable Path folder = directory; folder != null; folder = folder.getParent()) {
            if (CommonFile.existsIn(folder)) {
                return folder;
            }
        }
        return directory;
    }

    /** Whether the option {@code name} is set. */
    public boolean has(String name) {
        return arguments.has(name);
    }

    /** The value of the option {@code name}. */
    public Optional<String> option(String name) {
        return arguments.value(name);
    }

    /** The values of a repeatable option. */
    public List<String> options(String name) {
        return arguments.values(name);
    }

    /** The positional argument at {@code position}. */
    public Optional<String> argument(int position) {
        return arguments.positional(position);
    }

    /** 1 with {@code -v}, -1 with {@code -q}, else 0. */
    public int verbosity() {
        return has(Options.VERBOSE) ? 1 : has(Options.QUIET) ? -1 : 0;
    }

    /** Whether to print the result as JSON. */
    public boolean json() {
        return has(Options.JSON);
    }

    /** Colours for standard output, if it is a terminal and the settings allow them. */
    public Colours colours() {
        return new Colours(context.terminal() && settings().colours());
    }

    /** Opens the workspace. */
    public OpenWorkspace open() {
        if (opened != null) {
            return opened;
        }
        Settings settings = settings();
        return Suil.open(
                workspace(),
                WorkspaceOptions.defaults().withCache(settings.cache()).withEnvironment(settings::secret));
    }

    /** Returns a copy whose steps all use the workspace as it is now. */
    Invocation withOpenWorkspace() {
        return new Invocation(arguments, context, out, err, directory, suil, open());
    }

    /** Opens the workspace, to ask Nix about {@code run}. */
    NixRun nix(Run run) {
        return new NixRun(open(), run, settings().nixWorkers());
    }

    /** Colours for standard error, if it is a terminal and the settings allow them. */
    public Colours errColours() {
        return new Colours(context.errTerminal() && settings().colours());
    }

    /** The maximum width of text on standard output; {@code Integer.MAX_VALUE} for no limit. */
    public int width() {
        return context.width();
    }

    /** Standard output for human-readable text, which is word-wrapped. Data goes to {@link #out}. */
    public PrintStream text() {
        return new WrappingStream(out, context::width);
    }

    /** Formats problems for standard error. */
    ProblemText problemText() {
        return new ProblemText(workspace(), errColours(), context::errWidth);
    }

    /** Reads and formats times in the user's time zone. */
    Times times() {
        return Times.of(context.env());
    }

    /** The size of the terminal. */
    public Terminal.Size terminal() {
        return Terminal.size(context.env());
    }

    /** Whether lines on standard error may be overwritten. */
    public boolean live() {
        return context.errTerminal()
                && !json()
                && verbosity() >= 0
                && settings().paints();
    }

    /**
     * Ends a command that has printed its results. Reports {@code problems}, except with {@code --json}, where the JSON
     * contains them.
     *
     * @return the exit code
     */
    public int end(List<Problem> problems) {
        if (!json()) {
            out.flush();
            err.print(problemText().of(problems));
            err.flush();
        }
        return ExitCode.of(problems);
    }

    /** Prints a line to standard error at once. */
    void note(String line) {
        err.println(line);
        err.flush();
    }

    /** Prints warnings on standard error. */
    public void warn(List<Problem> warnings) {
        err.print(problemText().warnings(warnings));
        err.print(new Annotations(context.env(), workspace()).warnings(warnings));
        err.flush();
    }

    /** Prints {@code text}, word-wrapped, in a pager if it is longer than the terminal. */
    public void page(String text) {
        pageData(Wrapping.indented(text, width()));
    }

    /** Prints {@code text} unchanged, in a pager if it is longer than the terminal. */
    public void pageData(String text) {
        if (context.terminal() && text.lines().count() >= terminal().rows()) {
            out.flush();
            if (Pager.of(settings(), context.env())
                    .filter(pager -> pager.show(text, ChildEnvironment.of(workspace())))
                    .isPresent()) {
                return;
            }
        }
        out.print(text);
    }

    /** Writes JSON to standard output. */
    public void print(JsonDocument document) {
        try {
            document.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // standard output never throws
        }
    }

    /** Prints a JSON object with these fields to standard output. */
    void printObject(JsonOutput.Content fields) {
        print(out -> JsonOutput.object(out, fields));
    }

    /** A JSON document that can be written. */
    public interface JsonDocument {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Reads all of standard input. */
    public byte[] readInput() {
        try {
            return context.in().readAllBytes();
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED, Messages.text("Invocation.unreadableInput", e.getMessage()), null);
        }
    }

    /** The settings. Reads {@code .env} each time. */
    public Settings settings() {
        return Settings.read(context.env(), workspace(), directory).warningTo(warning -> warn(List.of(warning)));
    }
}
