package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads which of the files that a compose file refers to have changed since the last apply. */
final class ComposeInputs extends PerKeySource<ComposeInputs.Key, ComposeInputs.Found> {

    static final ComposeInputs INSTANCE = new ComposeInputs();

    /** @param parts those that are {@link ComposePart#isOnHost on the host} */
    record Key(String name, List<ComposePart> parts) {
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * @param changed the {@link ComposePart#subject subjects} whose files differ from the applied ones
     * @param files the present digest of each file, by its path
     * @param builds the applied digest of each build's definition, by its service
     */
    record Found(Set<String> changed, Map<String, String> files, Map<String, String> builds) {
        static final Found NOTHING = new Found(Set.of(), Map.of(), Map.of());

        Found {
            changed = Set.copyOf(changed);
            files = Map.copyOf(files);
            builds = Map.copyOf(builds);
        }
    }

    private ComposeInputs() {
        super("compose files", StandardCharsets.UTF_8);
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder("suil_files() (\nname=$1 parts=$2 folder=\n")
                .append(Bundled.script(ComposeInputs.class, "compose-read.sh"))
                .append(Bundled.script(ComposeInputs.class, "compose-inputs.sh"))
                .append(Bundled.script(ComposeInputs.class, "compose-changed.sh"))
                .append(")\n");
        keys.forEach(key -> script.append(
                "suil_files " + key.name() + " " + Sh.quote(ComposePart.lines(key.parts())) + " || exit 1\n"));
        return script.toString();
    }

    @Override
    protected Found read(AnswerReader answer, Key key) {
        Set<String> changed = new HashSet<>();
        Map<String, String> files = new HashMap<>();
        Map<String, String> builds = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] word = line.split(" ", 3);
            switch (word.length == 3 ? word[0] : "") {
                case "changed" -> changed.add(word[1] + " " + word[2]);
                case "file" -> files.put(word[2], word[1]);
                case "build" -> builds.put(word[1], word[2]);
                default -> throw answer.wrong();
            }
        }
        return new Found(changed, files, builds);
    }

    /** Any resource may write such a file. */
    @Override
    public boolean dependsOnAnything() {
        return true;
    }

    @Override
    public Object shown(Found found) {
        return found.changed().stream().sorted().toList();
    }
}
