package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The packages that apt would remove along with the given installed packages. apt simulates the removal. */
public final class AptDependents extends BuiltInSource<AptDependents.Key, AptDependents.Names> {

    public static final AptDependents INSTANCE = new AptDependents();

    private AptDependents() {
        super("package.apt-dependents");
    }

    /**
     * Identifies a removal.
     *
     * @param autoremove true to also remove dependencies that no package needs any more
     */
    public record Key(List<String> names, boolean autoremove) {
        public Key {
            names = List.copyOf(names);
        }

        @Override
        public String toString() {
            return String.join(" ", names);
        }
    }

    /** Package names, as apt prints them. */
    public record Names(Set<String> names) {
        public Names {
            names = Set.copyOf(names);
        }
    }

    /** The packages that need {@code name}. */
    public static Fact<Key, Names> of(String name) {
        return new Fact<>(INSTANCE, new Key(List.of(name), false));
    }

    /** The packages that need one of {@code names}, and the dependencies that no package needs after the removal. */
    public static Fact<Key, Names> withUnneeded(List<String> names) {
        return new Fact<>(INSTANCE, new Key(names, true));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(AptDependents.class, "apt-dependents.sh"));
        script.append("suil_known");
        keys.forEach(key -> script.append(' ').append(key));
        script.append('\n');
        for (Key key : keys) {
            script.append("suil_removed ")
                    .append(key.autoremove() ? "--auto-remove " : "'' ")
                    .append(key)
                    .append('\n');
        }
        return script.append("echo end\n").toString();
    }

    @Override
    public Map<Key, Names> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<Key, Names> dependents = new LinkedHashMap<>();
        String line = answer.next();
        for (Key key : keys) {
            if (!line.equals("with " + key)) {
                throw answer.wrong();
            }
            Set<String> names = new TreeSet<>();
            for (line = answer.next(); !line.equals("end") && !line.startsWith("with "); line = answer.next()) {
                names.add(line);
            }
            key.names().forEach(names::remove);
            dependents.put(key, new Names(names));
        }
        if (!line.equals("end")) {
            throw answer.wrong();
        }
        answer.end();
        return dependents;
    }

    @Override
    public Object shown(Names value) {
        return List.copyOf(new TreeSet<>(value.names()));
    }
}
