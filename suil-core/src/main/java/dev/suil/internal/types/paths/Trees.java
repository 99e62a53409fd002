package dev.suil.internal.types.paths;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The content of directories, at any depth. Links and other file systems are not entered. */
public final class Trees extends PerKeySource<Trees.Key, Trees.Entries> {

    public static final Trees INSTANCE = new Trees();

    /** The file that records what was last unpacked into a directory. */
    public static final String STAMP = ".suil-archive";

    private static final String PRIVILEGED = "privileged ";

    private Trees() {
        super("tree");
    }

    /** The key of a fact about a directory whose files are not known one by one. */
    public interface Filled {}

    /**
     * Asks for the entries of a directory. If an owner, group or mode is set, only entries that differ in one of them
     * are found.
     *
     * @param path absolute
     * @param owner null for any
     * @param group null for any
     * @param mode a {@link Mode}, compared only for folders; null for any
     * @param deep true to find the entries of subfolders too
     */
    public record Key(
            String path,
            @Nullable String owner,
            @Nullable String group,
            @Nullable String mode,
            boolean deep) implements PathKey {

        /** The entries at any depth that differ in owner, group or mode. */
        public Key(String path, @Nullable String owner, @Nullable String group, @Nullable String mode) {
            this(path, owner, group, mode, true);
        }

        /** All entries, at any depth. */
        public static Key all(String path) {
            return new Key(path, null, null, null);
        }

        /** Only the direct entries, not those of subfolders. */
        public static Key children(String path) {
            return new Key(path, null, null, null, false);
        }

        /** The {@code find} test that selects these entries, as shell words; empty to select all. */
        public String test() {
            List<String> tests = new ArrayList<>();
            if (owner != null) {
                tests.add("! -user " + Sh.quote(owner));
            }
            if (group != null) {
                tests.add("! -group " + Sh.quote(group));
            }
            if (mode != null) {
                tests.add(Sh.words(otherMode(mode)));
            }
            return tests.isEmpty() ? "" : "'(' " + String.join(" -o ", tests) + " ')'";
        }

        @Override
        public String toString() {
            return path;
        }
    }

    /**
     * The entries of a directory.
     *
     * @param paths the paths, with each folder before its entries
     * @param settled false if planned operations may add more entries
     * @param privileged the files with a setuid or setgid bit or with capabilities, among those of another owner or
     *     group
     */
    public record Entries(List<String> paths, boolean settled, List<String> privileged) {

        /** No entries. */
        public static final Entries NONE = new Entries(List.of(), true);

        public Entries {
            paths = List.copyOf(paths);
            privileged = List.copyOf(privileged);
        }

        public Entries(List<String> paths, boolean settled) {
            this(paths, settled, List.of());
        }
    }

    /** The {@code find} arguments that select the folders that {@code mode} would change. */
    public static List<String> otherMode(String mode) {
        int set = new Mode(mode).of(0, true);
        int kept = new Mode(mode).of(07777, true);
        List<String> words = new ArrayList<>(List.of("-type", "d", "(", "!", "-perm", "-" + FileState.modeText(set)));
        for (int bit = 1; bit <= 04000; bit *= 2) {
            if ((kept & bit) == 0) {
                words.addAll(List.of("-o", "-perm", "-" + FileState.modeText(bit)));
            }
        }
        words.add(")");
        return words;
    }

    /** Predicts directories after a package is installed, which may add entries to them. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        return unsettled("", facts);
    }

    /** Predicts directories after content that only the node knows is put at {@code path}. */
    public static Map<Fact<?, ?>, Object> unsettled(String path, Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>();
        for (Fact<?, ?> fact : facts.from(INSTANCE, "")) {
            if (fact.key() instanceof Key tree
                    && overlap(tree.path(), path)
                    && facts.get(fact) instanceof Entries entries) {
                INSTANCE.unknown(entries).ifPresent(open -> unsettled.put(fact, open));
            }
        }
        return unsettled;
    }

    public static boolean overlap(String one, String other) {
        return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(OtherUsers.ENTER + Bundled.script(Trees.class, "trees.sh"));
        Map<String, List<String>> tests = new LinkedHashMap<>();
        keys.stream()
                .filter(key -> !key.test().isEmpty())
                .forEach(key -> tests.computeIfAbsent(key.path(), path -> new ArrayList<>())
                        .add(key.test()));
        tests.forEach((path, all) -> script.append(
                all.size() < 2 ? "" : "suil_glance " + Sh.quote(path) + " '(' " + String.join(" -o ", all) + " ')'\n"));
        for (Key key : keys) {
            script.append("suil_tree ")
                    .append(Sh.quote(key.path()))
                    .append(key.deep() ? " '' " : " '-maxdepth 1' ")
                    .append(key.test())
                    .append('\n');
            String owners = new Key(key.path(), key.owner(), key.group(), null).test();
            if (!owners.isEmpty()) {
                script.append("suil_privileged " + Sh.quote(key.path()) + " " + owners + "\n");
            }
        }
        return script.toString();
    }

    @Override
    protected Entries read(AnswerReader answer, Key key) {
        List<String> paths = paths(answer, "in ", key);
        String next = answer.peek();
        boolean more = next != null && next.startsWith(PRIVILEGED);
        return new Entries(paths, true, more ? paths(answer, PRIVILEGED, key) : List.of());
    }

    private static List<String> paths(AnswerReader answer, String start, Key key) {
        List<String> names = answer.names(start);
        if (!names.stream().allMatch(name -> name.startsWith("./"))) {
            throw answer.wrong();
        }
        return names.stream().map(name -> key.path() + name.substring(1)).toList();
    }

    @Override
    public Optional<Entries> unknown(Entries last) {
        return Optional.of(new Entries(last.paths(), false, last.privileged()));
    }

    @Override
    public boolean isKnown(Entries entries) {
        return entries.settled();
    }

    @Override
    public Object shown(Entries entries) {
        return Map.of("entries", entries.paths().size());
    }

    @Override
    public List<AccessChange> access(Key key, Entries before, Entries after) {
        return !after.settled() || !key.equals(Key.all(key.path()))
                ? List.of()
                : ListChange.between(before.paths(), after.paths()).removed().stream()
                        .flatMap(path -> LineAccess.ofUnread(path).stream())
                        .toList();
    }
}
