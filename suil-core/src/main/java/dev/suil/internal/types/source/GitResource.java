package dev.suil.internal.types.source;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.source.GitTrees.Tree;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Git work tree.
 *
 * @param path an absolute path
 * @param url the URL of its repository; empty to remove the tree
 * @param version the branch, tag or commit to check out
 * @param update when the repository is asked for the version's current commit
 * @param force true to overwrite files that were changed by hand
 * @param fetch how the repository is read
 * @param kept the paths in it that other resources declare, as far as they are known; those resources decide what is
 *     there
 */
public record GitResource(
        String path, String url, String version, Update update, boolean force, Fetch fetch, Set<String> kept)
        implements AdaptsToOthers, ExplainsSteps, Forecastable, Replaced.Source, UnreadableFields.Source, Warns {

    /**
     * How a repository is read.
     *
     * @param depth the number of commits to fetch for the version; 0 for the whole repository
     * @param submodules true to check out the submodules too
     * @param keyFile the path of the SSH private key on the node; null to use the user's keys
     * @param acceptHostkey true to accept the key of an unknown host
     */
    public record Fetch(
            long depth, boolean submodules, @Nullable String keyFile, boolean acceptHostkey) {

        static final Fetch ALL = new Fetch(0, true, null, false);
    }

    public enum Update {
        NEVER,
        /** If the tree knows the version as a branch. Without an answer, the tree stays as it is. */
        BRANCH,
        ALWAYS;

        static Update of(boolean always) {
            return always ? ALWAYS : NEVER;
        }
    }

    /** SSH URLs: {@code ssh://host/path} or {@code user@host:path}. */
    private static final Pattern SSH = Pattern.compile("ssh://|[^/:]+:(?!//)");

    private static final String SUBMODULES = "submodules";

    private static final String LOGIN = "login in .git/config";

    public GitResource {
        kept = Set.copyOf(kept);
        if (url.isEmpty()) {
            Check.removable(path);
        }
    }

    /** A work tree with no known paths declared by other resources. */
    public GitResource(String path, String url, String version, boolean update, boolean force) {
        this(path, url, version, Update.of(update), force, Fetch.ALL, Set.of());
    }

    @Override
    public ResourceId id() {
        return new ResourceId("git", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Footprint footprint() {
        Footprint tree = Footprint.of(Claim.entriesOf(path)
                .partly()
                .removed(url.isEmpty() ? Removal.CLEARED : Removal.of("tree", path, ".git/HEAD")));
        return fetch.keyFile() == null ? tree : tree.and(Claim.uses(fetch.keyFile()));
    }

    @Override
    public Resource sparing(Set<String> paths) {
        return new GitResource(path, url, version, update, force, fetch, paths);
    }

    @Override
    public List<Need> needs() {
        if (url.isEmpty()) {
            return List.of();
        }
        List<Need> needs = new ArrayList<>(List.of(Needs.program("git"), Needs.foldersAbove(path)));
        if (SSH.matcher(url).lookingAt()) {
            needs.add(Needs.program("ssh"));
        }
        if (fetch.keyFile() != null) {
            needs.add(Needs.exists(fetch.keyFile()));
        }
        if (!force) {
            needs.add(Need.of(fact(), is -> byHand(is).isEmpty(), Messages.text("GitResource.localChanges", path)));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean forced) {
        Tree is = facts.get(fact());
        List<StepChange> changes = url.isEmpty() ? absence(is) : changes(is);
        if (changes.isEmpty() && EditedFields.has(id(), SUBMODULES, facts)) {
            changes = List.of(StepChange.flag(StepChange.Aspect.OTHER, SUBMODULES, true));
        }
        if (changes.isEmpty() && !forced) {
            return is.url().equals(stored()) ? Work.nothing() : withoutLogin(is);
        } else if (url.isEmpty()) {
            Map<Fact<?, ?>, Object> gone = new HashMap<>();
            FilesSource.below(path, facts).forEach(fact -> gone.put(fact, FileState.ABSENT));
            gone.put(fact(), Tree.ABSENT);
            Work plan = new Work(
                    changes, List.of(Operation.of(Messages.text("Operation.remove", path), removeScript())), gone);
            return is.exists() ? plan.withRisk(risks().get(0)) : plan;
        }
        String commit = wanted(is).isEmpty() ? version : wanted(is);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(path, facts));
        predicted.putAll(DirectoryResource.above(path + "/.git", facts));
        predicted.put(fact(), new Tree(stored(), commit, commit, commit, List.of()));
        Operation checkOut = Operation.of(Messages.text("GitResource.checkOut", version, stored(), path), script());
        return new Work(
                changes,
                List.of(
                        address().login().isEmpty()
                                ? checkOut
                                : checkOut.withInput(Bytes.of(address().login()))),
                predicted,
                false,
                force && !byHand(is).isEmpty()
                        ? List.of(Message.of("GitResource.discarded", path, DirectoryPurge.shown(path, byHand(is))))
                        : List.of());
    }

    private GitAddress address() {
        return new GitAddress(url);
    }

    private String stored() {
        return address().stored();
    }

    private boolean hasRepository(Tree is) {
        return new GitAddress(is.url()).stored().equals(stored());
    }

    /** Takes a login out of the tree's configuration, which every user can read. */
    private Work withoutLogin(Tree is) {
        String script = OtherUsers.ENTER + OtherUsers.IN_TREE + "suil_enter " + Sh.quote(path) + "\nsuil_in_tree "
                + Sh.quote(
                        "git config remote.origin.url " + Sh.quote(stored()) + " && git submodule -q sync --recursive")
                + " </dev/null\n";
        return new Work(
                List.of(StepChange.of(LOGIN, "present", "absent")),
                List.of(Operation.of(Messages.text("GitResource.removeLogin", path), script)),
                Map.of(fact(), new Tree(stored(), is.head(), is.local(), is.remote(), is.changed())));
    }

    @Override
    public boolean runsHandlers(List<StepChange> changes) {
        return changes.stream().noneMatch(change -> change.isOf(LOGIN));
    }

    @Override
    public Optional<Replaced> replaced(List<StepChange> changes) {
        return Optional.of(new Replaced(path, false, false)).filter(any -> !url.isEmpty() && runsHandlers(changes));
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(UnreadableFields.atAnyStep(Message.of("GitResource.once"), List.of(url, version, update))
                        .with("depth", fetch.depth() == 0 ? null : fetch.depth())
                        .enforcing(SUBMODULES, fetch.submodules()))
                .filter(any -> !url.isEmpty());
    }

    private static List<StepChange> absence(Tree is) {
        return is.exists() ? List.of(StepChange.presence("tree", false)) : List.of();
    }

    private List<StepChange> changes(Tree is) {
        List<StepChange> changes = new ArrayList<>();
        if (!hasRepository(is)) {
            changes.add(StepChange.of(
                    "repository", is.url().isEmpty() ? null : new GitAddress(is.url()).stored(), stored()));
        }
        String wanted = wanted(is);
        if (is.head().isEmpty() || !is.head().equals(wanted)) {
            boolean moved = update == Update.BRANCH && is.head().equals(is.local()) && !wanted.isEmpty();
            changes.add(StepChange.of(
                    moved ? Message.of("GitResource.moved", version) : "commit",
                    is.head().isEmpty() ? null : is.head(),
                    wanted.isEmpty() ? version : wanted));
        }
        if (force && !byHand(is).isEmpty()) {
            changes.add(
                    StepChange.of("files", DirectoryPurge.listed(path, byHand(is)), Message.of("GitResource.clean")));
        }
        return changes;
    }

    private List<String> byHand(Tree is) {
        return is.changed().stream()
                .map(name -> path + "/" + name)
                .filter(file -> !kept.contains(file))
                .toList();
    }

    /** The commit to check out, as far as it is known. */
    private String wanted(Tree is) {
        boolean answered = !is.remote().isEmpty() && !is.remote().equals(Tree.NO_ANSWER);
        return update == Update.ALWAYS || answered ? is.remote() : hasRepository(is) ? is.local() : "";
    }

    private Fact<GitTrees.Key, Tree> fact() {
        // A host that is not known yet is accepted only when the tree is changed.
        GitTrees.Remote remote = update == Update.NEVER
                ? null
                : new GitTrees.Remote(url, GitTrees.ssh(fetch.keyFile()), uploadPack(), update == Update.BRANCH);
        return new Fact<>(GitTrees.INSTANCE, new GitTrees.Key(path, version, remote, force, fetch.submodules()));
    }

    /** Creates the folder. The user who owns it does the rest. */
    private String script() {
        return address().exports("$(cat)") + "path=" + Sh.quote(path) + "\n" + FolderScripts.MAKE + OtherUsers.IN_TREE
                + Bundled.script(GitResource.class, "git-folder.sh") + "suil_in_tree " + Sh.quote(treeScript())
                + " </dev/null\n" + OwnFiles.FUNCTIONS + Bundled.script(GitResource.class, "git-files.sh");
    }

    /** The command that lets git read a repository on the same host that belongs to another user; else empty. */
    private String uploadPack() {
        String local = url.startsWith("file:///") ? url.substring("file://".length()) : url.startsWith("/") ? url : "";
        return local.isEmpty()
                ? ""
                : "git -c " + Sh.quote("safe.directory=" + local) + " -c "
                        + Sh.quote("safe.directory=" + local + "/.git") + " upload-pack";
    }

    /**
     * A new tree is put in place once it is complete. If an existing tree cannot be switched to the version, or a
     * submodule fails, the tree's files, branch and settings are restored.
     */
    private String treeScript() {
        return "set -e\numask 022\npath=" + Sh.quote(path) + "\nurl=" + Sh.quote(stored()) + "\nversion="
                + Sh.quote(version)
                + "\nforce=" + (force ? "--force" : "") + " depth=" + (fetch.depth() == 0 ? "" : fetch.depth())
                + " submodules=" + (fetch.submodules() ? "yes" : "") + "\nexport GIT_TERMINAL_PROMPT=0 GIT_SSH_COMMAND="
                + Sh.quote(GitTrees.ssh(fetch.keyFile())
                        + (fetch.acceptHostkey() ? " -o StrictHostKeyChecking=accept-new" : ""))
                + "\n"
                // Not for root, which must never read a repository that could belong to another user.
                + "set --\n"
                + (uploadPack().isEmpty()
                        ? ""
                        : "[ \"$(id -u)\" = 0 ] || set -- --upload-pack " + Sh.quote(uploadPack()) + "\n")
                + Bundled.script(GitResource.class, "git-checkout.sh");
    }

    private String removeScript() {
        return FileScripts.enterToRemove(path) + FolderScripts.REMOVE + """
                suil_is_folder "./$name" && [ -e "./$name/.git" ] || suil_fail "$path is not a Git work tree"
                """ + MountedBelow.guard(path)
                + "suil_remove \"$name\"\n";
    }

    @Override
    public List<Message> risks() {
        return url.isEmpty() ? List.of(Message.of("GitResource.deleted", path)) : List.of();
    }

    @Override
    public List<String> warnings(Facts facts) {
        return facts.has(fact()) && facts.get(fact()).remote().equals(Tree.NO_ANSWER)
                ? List.of(Messages.text("GitResource.noAnswer", version))
                : List.of();
    }

    @Override
    public boolean followsItsSource(List<StepChange> changes) {
        return changes.stream().anyMatch(change -> change.what().is("GitResource.moved"));
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return StepChange.areAllNew(changes);
    }

    /** Without one of its switches, it leaves more to the host. */
    @Override
    public Set<Object> decisions() {
        Set<Object> all = new HashSet<>(Set.of(List.of(url, version)));
        Map.of(
                        "update",
                        update == Update.ALWAYS,
                        "branch",
                        update != Update.NEVER,
                        "force",
                        force,
                        SUBMODULES,
                        fetch.submodules())
                .forEach((name, on) -> all.addAll(on ? Set.of(name) : Set.of()));
        return all;
    }
}
