package dev.suil.internal.facts;

import dev.suil.resource.FactSource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Git work trees. The remote repository is queried only on request. git runs programs that the tree's configuration
 * names, so it runs as the user who owns the tree.
 */
public final class GitTrees implements FactSource<GitTrees.Key, GitTrees.Tree> {

    public static final GitTrees INSTANCE = new GitTrees();

    /** Reads the tree in the current folder, without writing to its index. */
    private static final String TREE = """
            export GIT_TERMINAL_PROMPT=0 GIT_OPTIONAL_LOCKS=0
            suil_git() { git -c core.fsmonitor=false "$@" 2>/dev/null; }
            suil_commit() {
              suil_git rev-parse -q --verify "refs/remotes/origin/$1^{commit}" ||
                suil_git rev-parse -q --verify "refs/tags/$1^{commit}" ||
                { case $1 in *[!0-9a-f]*) false;; *) suil_git rev-parse -q --verify "$1^{commit}";; esac; } || echo
            }
            suil_tree() {
              export GIT_SSH_COMMAND="$3"
              head= local=
              if [ ! -e .git ]; then printf 'url \\nhead \\nlocal \\n'
              else
                head=$(suil_git rev-parse -q --verify HEAD || echo none)
                local=$(suil_commit "$1")
                printf 'url %s\\n' "$(suil_git config --get remote.origin.url)"
                printf 'head %s\\nlocal %s\\n' "$head" "$local"
              fi
              remote=
              if [ -n "$2" ]; then
                # A repository answers with every name that ends so: feature/main for main. A tag has a line for itself and
                # one for its commit.
                names=$(git ls-remote -- "$2" "$1" "refs/tags/$1^{}" 2>/dev/null </dev/null)
                for name in "$1" "refs/heads/$1" "refs/tags/$1^{}" "refs/tags/$1"; do
                  [ -n "$remote" ] || remote=$(printf '%s\\n' "$names" | awk -F '\\t' -v n="$name" '$2 == n { print $1 }')
                done
                # A commit has no name there, and is what it is.
                case $1 in *[!0-9a-f]*) ;; *) [ -n "$remote" ] || remote=$(suil_commit "$1");; esac
              fi
              printf 'remote %s\\n' "$remote"
              # Changes by hand also matter if another commit is to be checked out.
              if [ ! -e .git ] || { [ "$4" = no ] && [ "$head" = "${remote:-$local}" ]; }; then echo 'changed '
              else
                printf 'changed %s\\n' "$(suil_git status --porcelain -z -uno --no-renames --ignore-submodules="$5" | base64 | tr -d '\\n')"
              fi
            }
            """;

    /** Reads a tree. If that fails, the answer only says that the tree exists; the operation reports the reason. */
    private static final String FUNCTIONS =
            OtherUsers.ENTER + OtherUsers.IN_TREE + "suil_functions=" + Sh.quote(TREE) + "\n" + """
            suil_read() {
              answer=$(
                exec 2>/dev/null </dev/null
                [ ! -d "$1" ] || suil_enter "$1"
                [ -e .git ] || cd /
                suil_in_tree "$suil_functions$2"
              ) && printf '%s\\n' "$answer" ||
                printf 'url \\nhead %s\\nlocal \\nremote \\nchanged \\n' "$([ ! -e "$1/.git" ] || echo none)"
            }
            """;

    private GitTrees() {}

    /**
     * Identifies a tree and a version.
     *
     * @param path absolute
     * @param version a branch, tag or commit
     * @param remote the repository to ask for the version's current commit; null to skip the query
     * @param changes true to find files that were changed by hand, even if the commit is already right
     * @param submodules true if a submodule at another commit counts as such a change
     */
    public record Key(String path, String version, @Nullable Remote remote, boolean changes, boolean submodules) {
        @Override
        public String toString() {
            return path + " " + version;
        }
    }

    /**
     * A remote repository to query.
     *
     * @param ssh the command that connects to it, see {@link #ssh}
     */
    public record Remote(String url, String ssh) {}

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

        /** No work tree. */
        public static final Tree ABSENT = new Tree("", "", "", "", List.of());

        public Tree {
            changed = List.copyOf(changed);
        }

        public boolean exists() {
            return !head.isEmpty() || !url.isEmpty();
        }
    }

    @Override
    public String name() {
        return "git";
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(FUNCTIONS);
        for (Key key : keys) {
            Remote remote = key.remote();
            List<String> words = List.of(
                    key.version(),
                    remote == null ? "" : remote.url(),
                    remote == null ? ssh(null) : remote.ssh(),
                    key.changes() ? "yes" : "no",
                    key.submodules() ? "untracked" : "all");
            script.append("suil_read ")
                    .append(Sh.words(List.of(key.path(), "suil_tree " + Sh.words(words))))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    public Map<Key, Tree> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<Key, Tree> trees = new LinkedHashMap<>();
        for (Key key : keys) {
            trees.put(
                    key,
                    new Tree(
                            answer.next("url "),
                            answer.next("head "),
                            answer.next("local "),
                            answer.next("remote "),
                            // Two letters and a space before each name say how the file differs.
                            answer.names("changed ").stream()
                                    .map(name -> name.substring(Math.min(3, name.length())))
                                    .toList()));
        }
        answer.end();
        return trees;
    }

    @Override
    public Object shown(Tree tree) {
        return Map.of("url", tree.url(), "head", tree.head());
    }
}
