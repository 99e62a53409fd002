package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user's editor: {@code $VISUAL}, else {@code $EDITOR}, else {@code vi}. */
public final class Editor {

    /** Finds the program in a shell command, after words such as {@code env NAME=value}. */
    private static final Pattern PROGRAM = Pattern.compile(
            "\\s*(?:(?:(?:/usr/bin/)?env|exec|command|nice|[A-Za-z_]\\w*=\\S*)\\s+)*('[^']*'|\"[^\"]*\"|\\S+)");

    /** Runs after the user's own configuration, so that the configuration cannot re-enable backup copies. */
    private static final String VIM = " -n -i NONE -c 'set noswapfile nobackup nowritebackup patchmode='"
            + " -c 'silent! set noundofile' -c 'silent! set viminfo='";

    /** Disables backup copies. Files that Emacs still saves go next to the edited file, and are deleted with it. */
    private static final String EMACS = " --eval '(progn"
            + " (setq make-backup-files nil backup-inhibited t auto-save-default nil create-lockfiles nil"
            + " desktop-save nil desktop-auto-save-timeout nil undo-tree-auto-save-history nil"
            + " savehist-file (concat (car (last command-line-args)) \".history\"))"
            + " (if (fboundp (quote undo-fu-session-global-mode)) (undo-fu-session-global-mode -1)))'";

    /** Ignores nano's configuration, which is the only thing that can enable backups and history. */
    private static final String NANO = " --ignorercfiles";

    private final String command;
    private final Map<String, String> env;

    private Editor(String command, Map<String, String> env) {
        this.command = command;
        this.env = env;
    }

    /** The editor in {@code env}. It can be a command with arguments, such as {@code code --wait}. */
    public static Editor of(Map<String, String> env) {
        String command = Optional.of(env.getOrDefault("VISUAL", ""))
                .filter(name -> !name.isBlank())
                .or(() -> Optional.of(env.getOrDefault("EDITOR", "")).filter(name -> !name.isBlank()))
                .orElse("vi");
        return new Editor(command, env);
    }

    /** The command with options that stop a known editor from keeping copies: swap, undo, backup and history files. */
    private String withoutCopies() {
        Matcher program = PROGRAM.matcher(command);
        if (!program.lookingAt()) {
            return command;
        }
        String path = program.group(1).replaceAll("^['\"]|['\"]$", "");
        String options = options(name(path));
        if (options.isEmpty()) {
            String real = linked(path);
            options = startsVim(real) ? VIM : options(name(real));
        }
        return command.substring(0, program.end()) + options + command.substring(program.end());
    }

    private static String options(String name) {
        if (name.matches("(r|g|e|m)?vim(diff|x)?([.-].*)?|r?view|nvim([.-].*)?")) {
            return VIM;
        } else if (name.matches("emacs([.-].*)?")) {
            return EMACS;
        }
        return name.matches("r?nano") ? NANO : "";
    }

    /** Whether {@code program} is a script that starts vim, such as {@code vi} on Fedora. */
    private static boolean startsVim(String program) {
        try (InputStream in = Files.newInputStream(Path.of(program))) {
            String start = new String(in.readNBytes(4096), StandardCharsets.ISO_8859_1);
            return start.startsWith("#!") && start.contains("exec /usr/bin/vim");
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The program that a link points to: {@code vi} and {@code editor} are often links to another editor. */
    private String linked(String program) {
        for (String folder : program.contains("/")
                ? List.of("")
                : List.of(env.getOrDefault("PATH", "").split(File.pathSeparator))) {
            try {
                return Path.of(folder, program).toRealPath().toString();
            } catch (IOException | InvalidPathException e) {
                continue; // not in this folder
            }
        }
        return program;
    }

    /**
     * Opens {@code file} in the editor and waits. Meanwhile, Ctrl-C does not stop suil: only the editor handles it.
     *
     * @throws CommandException if the editor cannot be started or fails
     */
    public void edit(Path file, ChildEnvironment children) {
        ProcessBuilder builder =
                new ProcessBuilder("/bin/sh", "-c", withoutCopies() + " \"$@\"", command, file.toString()).inheritIO();
        builder.environment().clear();
        builder.environment().putAll(env);
        children.clean(builder.environment());
        int exit = SignalHandling.calling(() -> {}, () -> run(builder));
        if (exit != 0) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("Editor.failed", command, exit),
                    exit == 127 || exit == 126
                            ? Messages.text("Editor.programHint")
                            : children.note().orElse(null));
        }
    }

    private int run(ProcessBuilder builder) {
        try {
            return builder.start().waitFor();
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("Editor.cannotStart", command),
                    Messages.text("Editor.chooseEditorHint"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, Messages.text("Editor.interrupted"), null);
        }
    }
}
