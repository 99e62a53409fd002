package dev.suil.internal.types.facts;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.resource.Fact;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The trigger values with which commands last succeeded. The host keeps them as salted digests. */
public final class Triggers extends BuiltInSource<String, Triggers.Recorded> {

    public static final Triggers INSTANCE = new Triggers();

    private Triggers() {
        super("trigger");
    }

    /**
     * The digest of a trigger value, as the host keeps it.
     *
     * @param salt random, and different for each value
     * @param digest empty if the command never succeeded
     */
    public record Recorded(String salt, String digest) {

        public static final Recorded NONE = new Recorded("", "");

        /** The recorded digest after a command succeeded with {@code trigger}. */
        public static Recorded of(Trigger trigger) {
            return new Recorded("", trigger.digest(""));
        }

        /** True if the command last succeeded with this value. */
        public boolean matches(Trigger trigger) {
            return digest.equals(trigger.digest(salt));
        }

        /** Does not show the digest: a short secret could be guessed from it. */
        @Override
        public String toString() {
            return digest.isEmpty() ? "none" : "recorded";
        }
    }

    /** The fact for the value with which the command {@code name} last succeeded. */
    public static Fact<String, Recorded> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        return StateFolder.reading("read_lines triggers");
    }

    @Override
    public Map<String, Recorded> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<String, Recorded> recorded = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] part = line.split(" ", -1);
            if (part.length != 3) {
                throw answer.wrong();
            }
            recorded.put(part[0], new Recorded(part[1], part[2]));
        }
        answer.end();
        Map<String, Recorded> found = new LinkedHashMap<>();
        keys.forEach(name -> found.put(name, recorded.getOrDefault(Trigger.key(name), Recorded.NONE)));
        return found;
    }

    @Override
    public Object shown(Recorded value) {
        return value.toString();
    }
}
