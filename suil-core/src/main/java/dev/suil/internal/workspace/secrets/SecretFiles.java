package dev.suil.internal.workspace.secrets;

import dev.suil.data.Origin;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretVariables;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;

/**
 * The workspace files that may contain secrets: all files under {@code data/}, and the YAML files in modules. The
 * folders {@code files/} and {@code templates/} of a module are left out, because hosts get their content unchanged.
 * Hidden files and folders, Markdown, Nix trees in modules and {@code data/recipients.txt} are left out too.
 *
 * @param files by name
 * @param problems the files that cannot be read, and all problems in the other files
 * @param leftovers temporary files left by interrupted writes; their secrets are encrypted, and nothing needs them
 */
public record SecretFiles(List<SecretFile> files, List<Problem> problems, List<String> leftovers) {

    /** A larger file is no layer. */
    private static final int LARGEST = 16 << 20;

    public SecretFiles {
        files = List.copyOf(files);
        problems = List.copyOf(problems);
        leftovers = List.copyOf(leftovers);
    }

    /** Reads all of these files in {@code workspace}. If several links lead to a file, it is read once. */
    public static SecretFiles read(Path workspace) {
        Walk walk = Walk.of(workspace);
        List<SecretFile> files = new ArrayList<>();
        List<Problem> problems = new ArrayList<>(walk.problems);
        Set<Path> seen = new HashSet<>();
        walk.found.forEach((name, path) -> {
            try {
                SecretFile file = SecretFile.read(path, name);
                if (seen.add(file.path())) {
                    files.add(file);
                    problems.addAll(file.problems());
                }
            } catch (IOException e) {
                problems.add(unreadable(name));
            }
        });
        return new SecretFiles(files, problems, walk.leftovers);
    }

    /** The names after {@code !ENV} in the files of {@code workspace}. Only files with that tag are parsed. */
    public static Set<String> variables(Path workspace) {
        Set<String> names = new HashSet<>();
        Walk.of(workspace).found.forEach((name, path) -> {
            try {
                if (Files.size(path) <= LARGEST
                        && new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1).contains("!ENV")) {
                    SecretFile.read(path, name).variables().forEach(variable -> names.add(variable.name()));
                }
            } catch (IOException e) {
                // A run that needs the file reports it.
            }
        });
        return names;
    }

    /** Warnings for strings that look like secrets and are not encrypted. The tests of modules have only examples. */
    public List<Problem> plain() {
        return files.stream()
                .filter(file -> !file.name().matches("modules/[^/]+/tests/.*"))
                .flatMap(file -> file.plain().stream())
                .toList();
    }

    /** A problem for each variable that has no value. */
    public List<Problem> checkVariables(SecretVariables values) {
        return Secrets.checkWhole(
                files.stream()
                        .flatMap(file -> file.variables().stream())
                        .map(span -> new Secrets.Use(null, span.secret(), span.path()))
                        .toList(),
                Identities.none().with(List.of(), values));
    }

    /** Fully decrypts the secrets, and returns a problem for each location where that fails. */
    public List<Problem> check(Identities identities) {
        return Secrets.checkWhole(
                files.stream()
                        .flatMap(file -> file.encrypted().stream())
                        .map(span -> new Secrets.Use(null, span.secret(), span.path()))
                        .toList(),
                identities);
    }

    private static Problem unreadable(String name) {
        return Problem.of(ProblemCode.WORKSPACE_UNREADABLE, Origin.file(name), Messages.text("SecretFiles.cannotRead"))
                .withHint(Messages.text("SecretFiles.checkPermissions"));
    }

    private static final class Walk extends SimpleFileVisitor<Path> {

        private final Path workspace;
        private final TreeMap<String, Path> found = new TreeMap<>();
        private final List<Problem> problems = new ArrayList<>();
        private final List<String> leftovers = new ArrayList<>();

        private Walk(Path workspace) {
            this.workspace = workspace;
        }

        static Walk of(Path workspace) {
            Walk walk = new Walk(workspace);
            walk.below("data");
            walk.below("modules");
            return walk;
        }

        private void below(String folder) {
            Path start = workspace.resolve(folder);
            if (!Files.isDirectory(start)) {
                return;
            }
            try {
                Files.walkFileTree(start, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, this);
            } catch (IOException e) {
                problems.add(unreadable(folder));
            }
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            Path relative = workspace.relativize(folder);
            boolean sent = relative.startsWith("modules")
                    && relative.getNameCount() == 3
                    && Set.of("files", "templates").contains(last(relative));
            return sent || isSkipped(last(relative)) || isNixTree(relative)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        private static boolean isSkipped(String name) {
            return name.startsWith(".") || TemporaryFiles.matches(name);
        }

        private boolean isNixTree(Path relative) {
            int depth = relative.getNameCount();
            return relative.startsWith("modules")
                    && depth > 2
                    && FileTrees.isNixTree(
                            new DiskFolder(workspace.resolve(relative.subpath(0, 2))),
                            relative.subpath(2, depth).toString());
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            Path relative = workspace.relativize(file);
            String name = last(relative);
            if (Replacement.isLeftover(name)) {
                leftovers.add(slashed(relative));
            } else if (!isSkipped(name)
                    && !relative.equals(Path.of(Recipients.FILE))
                    && attributes.isRegularFile()
                    && mayHoldSecrets(relative, name)) {
                found.put(slashed(relative), file);
            }
            return FileVisitResult.CONTINUE;
        }

        /** Ignores broken links and link loops: they contain no secrets. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) {
            if (!Files.isSymbolicLink(file)) {
                problems.add(unreadable(slashed(workspace.relativize(file))));
            }
            return FileVisitResult.CONTINUE;
        }

        private static boolean mayHoldSecrets(Path relative, String name) {
            String lower = name.toLowerCase(Locale.ROOT);
            return relative.startsWith("data")
                    ? !lower.endsWith(".md")
                    : lower.endsWith(".yaml") || lower.endsWith(".yml");
        }

        private static String last(Path path) {
            return String.valueOf(path.getFileName());
        }

        private static String slashed(Path relative) {
            return relative.toString().replace('\\', '/');
        }
    }
}
