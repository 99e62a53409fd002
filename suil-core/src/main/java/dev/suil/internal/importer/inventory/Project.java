package dev.suil.internal.importer.inventory;

import dev.suil.internal.support.text.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Ansible project around an inventory: its configuration, its playbooks and its folders of variables. */
final class Project {

    /** How many folders above the inventory, and below the project's folder, are searched. */
    private static final int LEVELS = 3;

    private static final String PLAYBOOKS = "playbooks";

    /** The folders that contain tasks, tests or other people's code. */
    private static final Pattern NOT_SEARCHED = Pattern.compile(
            "\\..*|.*roles|.*collections|molecule|tests?|tasks|files|templates|node_modules|venv|(group|host)_vars");

    private final Path root;
    private final AnsibleSettings configuration;
    private final List<Playbooks> playbooks = new ArrayList<>();
    private final Set<Path> variables = new LinkedHashSet<>();
    private final List<Path> passedOver = new ArrayList<>();

    /**
     * @param folder the folder of the inventory
     * @param chosen the playbook folder that the user named
     */
    Project(Path folder, Optional<Path> chosen, Path workspace, SourceFiles files) {
        root = root(folder, workspace, files);
        configuration = new AnsibleSettings(
                Stream.concat(Stream.of(root), chosen.stream())
                        .filter(one -> Files.isRegularFile(one.resolve(AnsibleSettings.FILE)))
                        .findFirst()
                        .orElse(root),
                files);
        List<Path> folders = new ArrayList<>();
        search(root, 0, folders);
        Optional<Path> named = chosen.or(configuration::playbooks);
        named.map(Stream::of)
                .orElseGet(folders::stream)
                .filter(one -> named.isPresent() || folder.startsWith(one) || isForPlaybooks(root.relativize(one), one))
                .map(one -> Playbooks.in(one, files))
                .filter(Playbooks::found)
                .forEach(playbooks::add);
        variables.add(folder);
        named.or(() -> besidePlaybooks(folder))
                .filter(one -> hasMore(one, List.of(folder)))
                .ifPresent(variables::add);
        for (Path other : folders) {
            variableFolders(other).filter(one -> !isAmong(one, variables)).forEach(passedOver::add);
        }
    }

    /** The nearest folder that is marked as a project, else the nearest with playbooks, else {@code folder}. */
    private static Path root(Path folder, Path workspace, SourceFiles files) {
        List<Path> above = new ArrayList<>();
        for (Path next = folder; next != null && above.size() <= LEVELS; next = next.getParent()) {
            above.add(next);
        }
        return above.stream()
                .filter(one -> Files.exists(one.resolve(AnsibleSettings.FILE)) || Files.exists(one.resolve(".git")))
                .findFirst()
                .or(() -> above.stream()
                        .limit(LEVELS)
                        .filter(one -> Files.isDirectory(one.resolve(PLAYBOOKS))
                                || Playbooks.in(one, files).found())
                        .findFirst())
                .or(() -> above.stream()
                        .filter(one -> SourceFiles.name(one).startsWith("inventor"))
                        .flatMap(one -> Stream.ofNullable(one.getParent()))
                        .findFirst())
                .orElse(above.contains(workspace) ? workspace : folder);
    }

    private static void search(Path folder, int depth, List<Path> found) {
        found.add(folder);
        for (Path entry : depth < LEVELS ? entries(folder) : List.<Path>of()) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    && !NOT_SEARCHED.matcher(SourceFiles.name(entry)).matches()
                    && !Files.exists(entry.resolve(AnsibleSettings.FILE))) { // that is another project
                search(entry, depth + 1, found);
            }
        }
    }

    private static boolean isForPlaybooks(Path relative, Path folder) {
        return relative.toString().startsWith("play")
                || (relative.getNameCount() == 1
                        && variableFolders(folder).findAny().isPresent());
    }

    /**
     * The playbook folder whose variables are imported: the nearest above the inventory, else {@code playbooks}, else
     * the only one. If several could be meant, none is.
     */
    private Optional<Path> besidePlaybooks(Path inventory) {
        List<Path> candidates = playbooks.stream()
                .map(Playbooks::folder)
                .filter(folder -> hasMore(folder, List.of(inventory)))
                .toList();
        return candidates.stream()
                .filter(inventory::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount))
                .or(() -> candidates.stream()
                        .filter(folder -> candidates.size() == 1 || folder.endsWith(PLAYBOOKS))
                        .findFirst());
    }

    /** Whether {@code folder} has variables that are not links to those in {@code others}. */
    private static boolean hasMore(Path folder, List<Path> others) {
        return variableFolders(folder).anyMatch(one -> !isAmong(one, others));
    }

    private static boolean isAmong(Path variables, Collection<Path> folders) {
        return folders.stream().flatMap(Project::variableFolders).anyMatch(other -> {
            try {
                return Files.isSameFile(variables, other);
            } catch (IOException e) {
                return false;
            }
        });
    }

    private static Stream<Path> variableFolders(Path folder) {
        return Stream.of(VariableFiles.GROUPS, VariableFiles.HOSTS)
                .map(folder::resolve)
                .filter(Files::isDirectory);
    }

    /** The entries of a folder, sorted; none if it cannot be read, because it may not belong to the project. */
    static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !TemporaryFiles.matches(SourceFiles.name(entry)))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    Path root() {
        return root;
    }

    AnsibleSettings configuration() {
        return configuration;
    }

    /** The folders whose {@code group_vars} and {@code host_vars} are imported. Later folders win. */
    List<Path> variableFolders() {
        return List.copyOf(variables);
    }

    /** The other {@code group_vars} and {@code host_vars} of the project. */
    List<Path> passedOver() {
        return passedOver;
    }

    /** The names of the groups that plays target. */
    Set<String> played() {
        return playbooks.stream().flatMap(one -> one.groups().stream()).collect(Collectors.toSet());
    }

    /** The variables and logins that plays set. */
    List<Playbooks.Setting> playSettings() {
        return playbooks.stream()
                .flatMap(one -> one.settings().values().stream())
                .toList();
    }
}
