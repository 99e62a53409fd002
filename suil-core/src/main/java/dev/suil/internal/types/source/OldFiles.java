package dev.suil.internal.types.source;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.AnswerReader;
import dev.suil.internal.types.base.BuiltInSource;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.OtherUsers;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The unchanged files of earlier archives that the last archive of a folder lacks. */
final class OldFiles extends BuiltInSource<OldFiles.Key, OldFiles.Found> {

    static final OldFiles INSTANCE = new OldFiles();

    private OldFiles() {
        super("old files");
    }

    /** @param exact whether to read every old file, as its removal does */
    record Key(String path, boolean exact) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && path.equals(that.path) && exact == that.exact;
        }

        @Override
        public int hashCode() {
            return path.hashCode();
        }

        @Override
        public String toString() {
            return path;
        }
    }

    /** @param known false if the host's list does not tell the archives apart, as that of an older suil */
    record Found(boolean known, List<String> paths) {
        static final Found NONE = new Found(true, List.of());

        List<String> without(Set<String> declared) {
            return paths.stream().filter(path -> !declared.contains(path)).toList();
        }
    }

    /** Removes them from {@code folder}, except the {@code declared} paths. */
    static Operation removal(String folder, Set<String> declared) {
        String script = OtherUsers.ENTER + OwnFiles.FUNCTIONS + "path=" + Sh.quote(folder) + "\n"
                + Bundled.script(OldFiles.class, "old-files-remove.sh");
        String spared = declared.stream()
                .sorted()
                .map(path -> "." + path.substring(folder.length()) + "\n")
                .collect(Collectors.joining());
        return new Effect.AsRoot()
                .of(Operation.of(Messages.text("OldFiles.remove", folder), StateFolder.reading(script))
                        .withInput(Bytes.of(spared)));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(OtherUsers.ENTER + OwnFiles.FUNCTIONS);
        for (Key key : keys) {
            script.append("if suil_old_files " + Sh.quote(key.path()) + " " + key.exact()
                    + "; then echo end; else echo unknown; fi\n");
        }
        return StateFolder.reading(script.toString());
    }

    @Override
    public Map<Key, Found> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<Key, Found> found = new LinkedHashMap<>();
        for (Key key : keys) {
            Set<String> paths = new TreeSet<>();
            String line = answer.next();
            for (; line.startsWith("/"); line = answer.next()) {
                paths.add(key.path() + line);
            }
            if (!line.matches("end|unknown")) {
                throw answer.wrong();
            }
            found.put(key, new Found(line.equals("end"), List.copyOf(paths)));
        }
        answer.end();
        return found;
    }

    @Override
    public Object shown(Found found) {
        return found.paths().size();
    }
}
