package dev.suil.internal.types.source;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The unchanged files of earlier archives that the last one with the same stamp lacks, and no other archive has. */
final class OldFiles extends PerKeySource<OldFiles.Key, OldFiles.Found> {

    static final OldFiles INSTANCE = new OldFiles();

    private OldFiles() {
        super("old files", StandardCharsets.UTF_8);
    }

    /**
     * @param stamp the name of the stamp: see {@link ArchivePart}
     * @param exact whether to read every old file, as its removal does
     * @param all whether the files of the last archive count too. Unless it is exact, changed ones then count as well
     */
    record Key(String path, String stamp, boolean exact, boolean all) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that
                    && path.equals(that.path)
                    && stamp.equals(that.stamp)
                    && exact == that.exact
                    && all == that.all;
        }

        @Override
        public int hashCode() {
            return path.hashCode();
        }

        @Override
        public String toString() {
            return stamp.equals(Trees.STAMP) ? path : path + "/" + stamp;
        }
    }

    /**
     * @param known false if the host's list does not tell the archives apart. For all files, false if there is no list
     * @param apart those of the paths that are in none of the top-level folders of the last archive
     */
    record Found(boolean known, List<String> paths, List<String> apart) {

        static final Found NONE = new Found(true, List.of(), List.of());

        List<String> without(Set<String> declared) {
            return paths.stream().filter(path -> !declared.contains(path)).toList();
        }

        Found less(Set<String> gone) {
            return new Found(
                    known,
                    without(gone),
                    apart.stream().filter(path -> !gone.contains(path)).toList());
        }
    }

    /** Which old files go. */
    enum Scope {
        /** All. It is an error if the host cannot tell them. */
        STATED,
        /** All that the host can tell. */
        ALL,
        /** Those in the top-level folders of the last archive. */
        INSIDE
    }

    /** Removes them from {@code folder}, except the {@code declared} paths. */
    static Operation removal(String folder, String stamp, Set<String> declared, Scope scope) {
        String variables = naming(stamp) + "suil_scope=" + scope.name().toLowerCase(Locale.ROOT) + "\n";
        return removal(Messages.text("OldFiles.remove", folder), folder, variables, declared);
    }

    /** Like {@link #removal}, with the files of the last archive. */
    static Operation removalOfAll(String folder, String stamp, Set<String> declared) {
        return removal(Messages.text("OldFiles.removeAll", folder), folder, naming(stamp) + "suil_all=yes\n", declared);
    }

    /** The script line that names a stamp; none for the plain one. */
    static String naming(String stamp) {
        return stamp.equals(Trees.STAMP) ? "" : "suil_stamp=" + Sh.quote(stamp) + "\n";
    }

    private static Operation removal(String summary, String folder, String variables, Set<String> declared) {
        String script = OtherUsers.ENTER + OwnFiles.FUNCTIONS + "path=" + Sh.quote(folder) + "\n" + variables
                + Bundled.script(OldFiles.class, "old-files-remove.sh");
        String spared = declared.stream()
                .sorted()
                .map(path -> "." + path.substring(folder.length()) + "\n")
                .collect(Collectors.joining());
        return new Effect.AsRoot()
                .of(Operation.of(summary, StateFolder.reading(script)).withInput(Bytes.of(spared)));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(OtherUsers.ENTER + OwnFiles.FUNCTIONS);
        for (Key key : keys) {
            script.append((key.all() ? "if suil_all_files " : "if suil_old_files ")
                    + Sh.words(List.of(key.path(), key.stamp())) + " " + key.exact()
                    + "; then echo end; else echo unknown; fi\n");
        }
        return StateFolder.reading(script.toString());
    }

    @Override
    protected Found read(AnswerReader answer, Key key) {
        Set<String> paths = new TreeSet<>();
        Set<String> apart = new TreeSet<>();
        String line = answer.next();
        for (; line.startsWith("/") || line.startsWith("+/"); line = answer.next()) {
            String path = key.path() + line.substring(line.indexOf('/'));
            paths.add(path);
            if (line.startsWith("+")) {
                apart.add(path);
            }
        }
        if (!line.matches("end|unknown")) {
            throw answer.wrong();
        }
        return new Found(line.equals("end"), List.copyOf(paths), List.copyOf(apart));
    }

    @Override
    public Object shown(Found found) {
        return found.paths().size();
    }
}
