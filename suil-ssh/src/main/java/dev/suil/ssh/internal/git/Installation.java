package dev.suil.ssh.internal.git;

import dev.suil.SuilException;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Placeholder;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Edition;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.ModulesFileEdit;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.GitModules;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Installs the Git modules listed in {@code modules.yaml}. */
public final class Installation {

    /** The files of a module that a run can need, unlike the pictures of its manual. */
    private static final Pattern READ_BY_SUIL =
            Pattern.compile("(files|templates|data)/.*|.*\\.java|[^/]*\\.(jar|ya?ml)");

    private Installation() {}

    /**
     * Clones the modules that are not in the cache. Cached modules need neither repository access nor git.
     *
     * @param environment the environment variables for git
     * @param pin whether to first write each unpinned module's commit to {@code modules.yaml}
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public static GitModules.Result of(Path workspace, Path cache, Map<String, String> environment, boolean pin) {
        GitProgram git = new GitProgram(environment, ChildEnvironment.of(workspace));
        if (pin) {
            ModulesFileEdit.move(workspace, pins(read(workspace), workspace, cache, git));
        }
        ModulesFile file = read(workspace);
        return new Installing(
                        new ModuleHomes(
                                new Revision(workspace),
                                Surroundings.of(workspace, cache),
                                file,
                                Map.of(),
                                Edition.FIRST),
                        git)
                .all();
    }

    private static ModulesFile read(Path workspace) {
        ModulesFile file = ModulesFile.read(workspace);
        SuilException.throwIfAny(file.problems());
        return file;
    }

    /**
     * Finds the commits for unpinned modules. An installed commit takes precedence over the tag's commit, so a tag that
     * has moved since installation is rejected. A module whose repository cannot be read gets no pin; the installation
     * reports it.
     */
    private static Map<String, ModulesFileEdit.Move> pins(
            ModulesFile file, Path workspace, Path cache, GitProgram git) {
        Map<String, ModulesFileEdit.Move> pins = new LinkedHashMap<>();
        file.all().forEach((name, source) -> {
            if (source instanceof ModuleSource.Git repository && !repository.pinned()) {
                try {
                    Optional<String> installed = repository.installed(cache);
                    @Nullable
                    String commit = installed.isPresent()
                            ? installed.get()
                            : Remote.read(git, workspace, repository.url())
                                    .tags()
                                    .get(repository.version());
                    if (commit != null) {
                        pins.put(name, new ModulesFileEdit.Move(repository.version(), commit, true));
                    }
                } catch (IOException | GitException e) {
                    return;
                }
            }
        });
        return pins;
    }

    private record Installing(
            ModuleHomes homes, GitProgram git, Map<Path, @Nullable Optional<String>> known, Problems problems) {

        Installing(ModuleHomes homes, GitProgram git) {
            this(homes, git, new HashMap<>(), new Problems());
        }

        GitModules.Result all() {
            List<Map<String, Object>> installed = new ArrayList<>();
            homes.modules().all().forEach((name, source) -> {
                if (source instanceof ModuleSource.Git repository) {
                    one(name, repository).ifPresent(installed::add);
                }
            });
            return new GitResult(false, installed, problems.list(), homes.warnings());
        }

        private Optional<Map<String, Object>> one(String name, ModuleSource.Git source) {
            Checkout checkout = new Checkout(git, homes.cache(), source);
            Path folder = source.checkout(homes.cache());
            Optional<String> tried = known.get(folder);
            try {
                Optional<String> there = tried != null ? tried : checkout.commit();
                Optional<String> commit = there.isPresent() || tried != null ? there : make(name, checkout);
                known.put(folder, commit);
                if (commit.isEmpty()) {
                    return Optional.empty();
                }
                int before = problems.list().size();
                Optional<ModuleHomes.Home> home = homes.find(name, problems);
                if (home.isPresent()) {
                    problems.addAll(ModuleLoader.leadingOut(home.get()));
                    if (problems.list().size() == before) {
                        fetchLfsFiles(home.get(), checkout, commit.get());
                    }
                }
                return problems.list().size() > before
                        ? Optional.empty()
                        : Optional.of(GitResult.row(
                                "name",
                                ModulesFile.module(name),
                                "git",
                                source.url(),
                                "version",
                                source.version(),
                                "commit",
                                commit.get(),
                                "fresh",
                                there.isEmpty()));
            } catch (IOException e) {
                problems.add(unreachable(source, Messages.text("Installation.unusableCache", e.getMessage()), null));
                return Optional.empty();
            }
        }

        /** Also repairs a module that is in the cache with pointers. */
        private void fetchLfsFiles(ModuleHomes.Home home, Checkout checkout, String commit) throws IOException {
            FileTree files = new DiskFolder(checkout.source().folder(homes.cache()));
            List<String> all = ModuleFolder.of(home).names("");
            boolean nix = all.stream().anyMatch(path -> path.endsWith(".nix")); // Nix can read any file
            List<String> pointers = all.stream()
                    .filter(path -> (nix || READ_BY_SUIL.matcher(path).matches())
                            && Placeholder.at(files, path).equals(Optional.of(Placeholder.LFS_POINTER)))
                    .toList();
            if (pointers.isEmpty()) {
                return;
            }
            Set<Path> targets = new LinkedHashSet<>();
            for (String path : pointers) {
                targets.add(files.target(path));
            }
            String reason = Messages.text("Installation.stillPointer");
            try {
                checkout.replacePointers(commit, targets);
            } catch (GitException | Checkout.Refused e) {
                reason = String.valueOf(e.getMessage());
            }
            Optional<String> left = pointers.stream()
                    .filter(path -> Placeholder.at(files, path).equals(Optional.of(Placeholder.LFS_POINTER)))
                    .findFirst();
            if (left.isPresent()) {
                problems.add(unreachable(
                        checkout.source(),
                        Messages.text("Installation.lfsFailed", left.get(), home.name(), reason),
                        Messages.text("Installation.lfsHint")));
            }
        }

        private Optional<String> make(String name, Checkout checkout) throws IOException {
            try {
                return Optional.of(checkout.make());
            } catch (Checkout.Refused e) {
                problems.add(e.problem());
            } catch (GitException e) {
                problems.add(unreachable(
                        checkout.source(),
                        Messages.text("Installation.cloneFailed", name, e.getMessage()),
                        Messages.text(
                                "Installation.accessHint",
                                GitProgram.withoutPassword(checkout.source().url()))));
            }
            return Optional.empty();
        }

        private static Problem unreachable(ModuleSource source, String message, @Nullable String hint) {
            return Problem.of(ProblemCode.MODULE_UNREACHABLE, source.place(), message)
                    .withHint(hint);
        }
    }
}
