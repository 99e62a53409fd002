package dev.suil.internal.plan;

import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A test resource: a named setting with a desired value and a label, which is appended to the value.
 *
 * @param source the setting whose value is read; usually {@code name}
 * @param brings the name of another setting whose value becomes unknown after the change; empty for none
 */
record Setting(String name, String source, String value, String label, String brings) implements Resource {

    private static final String UNKNOWN = "?";

    /** Values by name; empty if never set. */
    static final FactSource<String, String> VALUES = new FactSource<>() {
        @Override
        public String name() {
            return "setting";
        }

        @Override
        public String script(List<String> keys) {
            return ":";
        }

        @Override
        public Map<String, String> parse(byte[] output, List<String> keys) {
            return Map.of();
        }

        @Override
        public boolean isKnown(String value) {
            return !value.equals(UNKNOWN);
        }

        @Override
        public Object shown(String value) {
            return value;
        }
    };

    Setting(String name, String source, String value, String label) {
        this(name, source, value, label, "");
    }

    static Setting of(String name, String value) {
        return new Setting(name, name, value, "");
    }

    static Setting bringing(String name, String value, String brings) {
        return new Setting(name, name, value, "", brings);
    }

    static Fact<String, String> fact(String name) {
        return new Fact<>(VALUES, name);
    }

    /** Builds facts from alternating names and values. */
    static Facts facts(String... pairs) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            facts.put(fact(pairs[i]), pairs[i + 1]);
        }
        return Facts.of(facts);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("setting", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact(source));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        String is = facts.get(fact(source));
        String should = value + label;
        if (is.equals(should) && !force) {
            return Plan.nothing();
        }
        List<Change> changes = is.equals(should)
                ? List.of()
                : List.of(new Change.Attribute("value", is, should), new Change.Attribute("seen", "no", "yes"));
        Map<Fact<?, ?>, Object> then = new HashMap<>(Map.of(fact(source), should));
        if (!brings.isEmpty()) {
            then.put(fact(brings), UNKNOWN);
        }
        return new Plan(changes, List.of(Operation.of("set " + name, "set " + name)), then);
    }
}
