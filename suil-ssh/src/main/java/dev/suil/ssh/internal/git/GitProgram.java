package dev.suil.ssh.internal.git;

import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the local {@code git} program with the user's configuration and credentials. It cannot ask for input, run hooks,
 * or use protocols other than https, ssh, git and file.
 *
 * @param environment its environment variables, before {@code children} has removed the secrets
 */
record GitProgram(Map<String, String> environment, ChildEnvironment children) {

    private static final long MINUTES = 10;

    /** Protocols that connect to another machine. */
    private static final String PROTOCOLS = "https:ssh:git";

    /** Variables that select a repository. They are removed, because suil itself may run in a git hook. */
    private static final List<String> OF_A_REPOSITORY = List.of(
            "GIT_DIR",
            "GIT_WORK_TREE",
            "GIT_INDEX_FILE",
            "GIT_OBJECT_DIRECTORY",
            "GIT_ALTERNATE_OBJECT_DIRECTORIES",
            "GIT_COMMON_DIR",
            "GIT_NAMESPACE",
            "GIT_PREFIX",
            "GIT_SHALLOW_FILE",
            "GIT_CONFIG_PARAMETERS");

    /** Thrown if git fails. The message is the last one that git printed. */
    static final class GitException extends Exception {
        private static final long serialVersionUID = 1L;

        GitException(String message) {
            super(message);
        }
    }

    /** For questions about a checkout. It fetches nothing. */
    static GitProgram offline(ChildEnvironment children) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        // No connection is made, so skip the git call that looks up the ssh command.
        environment.put("GIT_SSH_COMMAND", "false");
        environment.put("GIT_NO_LAZY_FETCH", "1");
        return new GitProgram(environment, children);
    }

    /** False also if the repository lacks one of the commits. */
    boolean isAncestor(Path folder, String commit, String later) {
        try {
            run(folder, "merge-base", "--is-ancestor", commit, later);
            return true;
        } catch (GitException e) {
            return false;
        }
    }

    /**
     * Runs git and returns its output. On failure, the exception contains git's message, with passwords removed from
     * URLs.
     */
    String run(Path folder, String... arguments) throws GitException {
        return ask(folder, "", arguments);
    }

    /** Like {@link #run}, with {@code input} on standard input. */
    String ask(Path folder, String input, String... arguments) throws GitException {
        return runOver(PROTOCOLS + ":file", folder, input, arguments);
    }

    /**
     * Fetches a repository's submodules. The repository controls their URLs, so local paths are not allowed: they could
     * point to a private repository.
     */
    void fetchSubmodules(Path folder) throws GitException {
        runOver(PROTOCOLS, folder, "", "submodule", "--quiet", "update", "--init", "--recursive");
    }

    /** Replaces the Git LFS pointers in a checkout, also if the user has not run {@code git lfs install}. */
    void fetchLfsFiles(Path folder) throws GitException {
        run(folder, "config", "filter.lfs.clean", "git-lfs clean -- %f");
        run(folder, "config", "filter.lfs.process", "git-lfs filter-process");
        run(folder, "lfs", "pull", "--include=", "--exclude=");
    }

    /** Like {@link #ask}, with an index of its own, so that the checkout stays as it is. */
    String withIndex(Path index, Path folder, String input, String... arguments) throws GitException {
        Map<String, String> variables = Map.of(
                "GIT_INDEX_FILE",
                index.toString(),
                "GIT_LFS_SKIP_SMUDGE",
                "0",
                "GIT_ALLOW_PROTOCOL",
                PROTOCOLS + ":file");
        return runWith(
                variables,
                folder,
                input,
                Stream.concat(
                                Stream.of("-c", "core.splitIndex=false", "-c", "core.fsmonitor=false"),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private String runOver(String protocols, Path folder, String input, String... arguments) throws GitException {
        return runWith(Map.of("GIT_ALLOW_PROTOCOL", protocols), folder, input, arguments);
    }

    private String runWith(Map<String, String> variables, Path folder, String input, String... arguments)
            throws GitException {
        if (!DiskFolder.isReal(folder)) {
            throw new GitException(Messages.text("GitProgram.needsFolder", folder));
        }
        ProcessBuilder builder = new ProcessBuilder(words(arguments)).directory(folder.toFile());
        builder.environment().clear();
        builder.environment().putAll(quiet());
        builder.environment().putAll(variables);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new GitException(Messages.text("GitProgram.cannotStart", e.getMessage()));
        }
        CompletableFuture<String> errors = reading(process.getErrorStream());
        CompletableFuture<String> output = reading(process.getInputStream());
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // git has ended early, and its status says why
        }
        try {
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                throw new GitException(Messages.text("GitProgram.timedOut", MINUTES));
            }
            if (process.exitValue() != 0) {
                throw new GitException(children.withNote(lastWords(errors.join(), process.exitValue())));
            }
            return output.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GitException(Messages.text("GitProgram.interrupted"));
        } finally {
            if (process.isAlive()) { // finding them reads every process of this machine
                process.descendants().forEach(ProcessHandle::destroy);
            }
            process.destroy();
        }
    }

    /** Each stream has its own thread, so that git never waits for a full pipe. */
    private static CompletableFuture<String> reading(InputStream stream) {
        return CompletableFuture.supplyAsync(() -> text(stream), task -> Threads.daemon("suil-git", task));
    }

    private static List<String> words(String... arguments) {
        List<String> words = new ArrayList<>(List.of("git", "-c", "core.hooksPath=/dev/null", "-c", "gc.auto=0"));
        words.addAll(Arrays.asList(arguments));
        return words;
    }

    private Map<String, String> quiet() {
        Map<String, String> quiet = new HashMap<>(environment);
        children.clean(quiet);
        quiet.keySet().removeAll(OF_A_REPOSITORY);
        quiet.put("LC_ALL", "C");
        quiet.put("GIT_TERMINAL_PROMPT", "0");
        quiet.put("GIT_ASKPASS", "");
        quiet.put("GCM_INTERACTIVE", "never");
        quiet.put("SSH_ASKPASS_REQUIRE", "never");
        quiet.put("GIT_LFS_SKIP_SMUDGE", "1");
        if (!quiet.containsKey("GIT_SSH") || quiet.containsKey("GIT_SSH_COMMAND")) {
            quiet.put("GIT_SSH_COMMAND", ssh(quiet) + " -o BatchMode=yes");
        }
        return quiet;
    }

    /** The ssh command that git would use without suil. */
    private static String ssh(Map<String, String> environment) {
        String own = environment.getOrDefault("GIT_SSH_COMMAND", "");
        if (!own.isBlank()) {
            return own;
        }
        ProcessBuilder builder = new ProcessBuilder("git", "config", "--get", "core.sshCommand");
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Process process =
                    builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String configured = text(process.getInputStream()).strip();
            return configured.isEmpty() ? "ssh" : configured;
        } catch (IOException e) {
            return "ssh";
        }
    }

    private static String text(InputStream in) {
        try (in) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private static String lastWords(String errors, int status) {
        List<String> lines = errors.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        int fatal = 0;
        while (fatal < lines.size() && !lines.get(fatal).matches("(fatal|error): .*")) {
            fatal++;
        }
        if (fatal == lines.size()) {
            return withoutPassword(lines.isEmpty() ? "status " + status : lines.get(lines.size() - 1));
        }
        // ssh prints the reason before git's own message
        String before = fatal == 0 ? "" : lines.get(fatal - 1).replaceFirst("\\.$", "") + ": ";
        return withoutPassword(before + lines.get(fatal).replaceFirst("^(fatal|error): ", ""));
    }

    /** Removes user names and passwords from URLs, and replaces control characters with spaces. */
    static String withoutPassword(String text) {
        return text.replaceAll("://[^/@\\s]*:[^/@\\s]*@", "://").replaceAll("[\\p{Cntrl}]", " ");
    }
}
