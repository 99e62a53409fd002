package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Git work trees. The remote repository is queried only on request. git runs programs that the tree's configuration
 * names, so it runs as the user who owns the tree.
 */
public final class GitTrees extends PerKeySource<GitTrees.Key, GitTrees.Tree> {

    public static final GitTrees INSTANCE = new GitTrees();

    private GitTrees() {
        super("git", StandardCharsets.UTF_8);
    }

    /**
     * Identifies a tree and a version.
     *
     * @param path absolute
     * @param version a branch, tag or commit
     * @param remote the repository to ask for the version's current commit; null to skip the query
     * @param changes true to find files that were changed by hand, even if the commit is already right
     * @param submodules true if a submodule at another commit counts as such a change
     */
    public record Key(String path, String version, @Nullable Remote remote, boolean changes, boolean submodules)
            implements Trees.Filled, PathKey {
        @Override
        public String toString() {
            return path + " " + version;
        }
    }

    /**
     * A remote repository to query.
     *
     * @param ssh the command that connects to it, see {@link #ssh}
     * @param uploadPack the command with which a user other than root reads it; empty for git's own
     * @param onlyForBranch true to ask only if the tree has this repository, and knows the version as its branch
     */
    public record Remote(String url, String ssh, String uploadPack, boolean onlyForBranch) {}

    /**
     * The command that git uses to connect over SSH. It never prompts.
     *
     * @param keyFile the path of the private key on the node; null for the user's default keys
     */
    public static String ssh(@Nullable String keyFile) {
        return "ssh -o BatchMode=yes" + (keyFile == null ? "" : " -o IdentitiesOnly=yes -i " + Sh.quote(keyFile));
    }

    /**
     * A tree. A value is empty if it does not exist or is not known.
     *
     * @param url the URL of its repository
     * @param head the current commit; {@code none} if there is none, or if it cannot be read
     * @param local the commit of the version, as far as the tree knows it
     * @param remote the commit of the version in the repository; empty if the repository was not queried
     * @param changed the paths of files that differ from the commit, relative to the tree; empty if not requested
     */
    public record Tree(String url, String head, String local, String remote, List<String> changed) {

        /** The {@link #remote} of a branch that the repository has not named. */
        static final String NO_ANSWER = "none";

        /** No work tree. */
        public static final Tree ABSENT = new Tree("", "", "", "", List.of());

        /** Any work tree or none. No commit has this name. */
        static final Tree UNKNOWN = new Tree("", "", "?", "", List.of());

        public Tree {
            changed = List.copyOf(changed);
        }

        public boolean exists() {
            return !head.isEmpty() || !url.isEmpty();
        }
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(functions());
        for (Key key : keys) {
            Remote remote = key.remote();
            GitAddress address = new GitAddress(remote == null ? "" : remote.url());
            script.append(address.exports(Sh.quote(address.login())));
            List<String> words = List.of(
                    key.version(),
                    address.stored(),
                    remote == null ? ssh(null) : remote.ssh(),
                    key.changes() ? "yes" : "no",
                    key.submodules() ? "untracked" : "all",
                    remote == null ? "" : remote.uploadPack(),
                    remote != null && remote.onlyForBranch() ? "yes" : "no");
            script.append("suil_read ")
                    .append(Sh.words(List.of(key.path(), "suil_tree " + Sh.words(words))))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    protected Tree read(AnswerReader answer, Key key) {
        return new Tree(
                answer.next("url "),
                answer.next("head "),
                answer.next("local "),
                answer.next("remote "),
                // Two letters and a space before each name say how the file differs.
                answer.names("changed ").stream()
                        .map(name -> name.substring(Math.min(3, name.length())))
                        .toList());
    }

    @Override
    public Optional<Tree> unknown(Tree last) {
        return Optional.of(Tree.UNKNOWN);
    }

    @Override
    public boolean isKnown(Tree tree) {
        return !tree.equals(Tree.UNKNOWN);
    }

    @Override
    public Object shown(Tree tree) {
        return Map.of("url", new GitAddress(tree.url()).stored(), "head", tree.head());
    }

    private static String functions() {
        return OtherUsers.ENTER + OtherUsers.IN_TREE + "suil_functions="
                + Sh.quote(Bundled.script(GitTrees.class, "git-tree.sh")) + "\n"
                + Bundled.script(GitTrees.class, "git-read.sh");
    }
}
