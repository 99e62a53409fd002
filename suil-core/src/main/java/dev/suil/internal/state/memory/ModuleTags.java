package dev.suil.internal.state.memory;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The tags of a node's modules from Git, with the commit that each names now. A host remembers them, because whoever can
 * write to a repository can move a tag to other code.
 */
public record ModuleTags(List<Used> used) {

    /** @param key the tag and a digest of the address of its repository, which may have a token */
    public record Used(String module, ModuleSource.Git source, String key, String commit) {}

    public static ModuleTags of(Directory directory, Node node) {
        WorkspaceData data = ResolvedRun.of(directory).workspace();
        List<Used> used = new ArrayList<>();
        for (NodeModule module : NodeModule.of(node)) {
            ModuleHomes homes = data == null ? null : data.modules().homes();
            if (homes != null
                    && homes.modules().all().get(module.code()) instanceof ModuleSource.Git git
                    && !ModuleSource.Git.isCommit(git.version())) {
                String key = git.version() + " " + Bytes.of(git.url()).sha256().substring(0, 16);
                installed(git, homes).ifPresent(commit -> used.add(new Used(module.name(), git, key, commit)));
            }
        }
        return new ModuleTags(used);
    }

    private static Optional<String> installed(ModuleSource.Git git, ModuleHomes homes) {
        try {
            return git.installed(homes.cache());
        } catch (IOException e) {
            return Optional.empty(); // loading the module reports it
        }
    }

    /** Whether only the host can tell that the code of all modules is the expected one. */
    public boolean needHost() {
        return used.stream().anyMatch(tag -> !tag.source().pinned());
    }

    /** A problem for each tag that named another commit at an earlier apply, unless {@code modules.yaml} has the new one. */
    public List<Problem> moved(HostMemory memory) {
        return used.stream()
                .filter(tag -> !tag.source().pinned()
                        && !memory.tags().getOrDefault(tag.key(), tag.commit()).equals(tag.commit()))
                .map(tag -> Problem.of(
                                ProblemCode.MODULE_MOVED,
                                tag.source().place(),
                                Messages.text(
                                        "ModuleTags.moved",
                                        tag.source().version(),
                                        tag.commit(),
                                        memory.tags().get(tag.key())))
                        .withPath(KeyPath.of("modules", tag.module()))
                        .withHint(Messages.text("ModuleTags.movedHint")))
                .toList();
    }

    /** What the host is to store. It keeps earlier tags, so that a return to one of them is checked too. */
    public Map<String, String> toStore(HostMemory memory, Predicate<String> applied) {
        Map<String, String> all = new TreeMap<>(memory.tags());
        used.stream().filter(tag -> applied.test(tag.module())).forEach(tag -> all.put(tag.key(), tag.commit()));
        return all;
    }
}
