package dev.suil.internal.types.packages;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.types.base.AnswerReader;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the removal of a package would take with it. */
public final class AptNeeds implements FactSource<String, AptNeeds.Others> {

    public static final AptNeeds INSTANCE = new AptNeeds();

    private AptNeeds() {}

    /**
     * @param needing the packages that depend on it
     * @param brought the packages that were installed automatically, and that only it needs
     */
    public record Others(List<String> needing, List<String> brought) {}

    static Fact<String, Others> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String name() {
        return "package.apt-needs";
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(AptNeeds.class, "apt-needs.sh") + "for name in " + Sh.words(keys)
                + "; do suil_needs \"$name\"; done\necho end\n";
    }

    @Override
    public Map<String, Others> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<String, Others> all = new LinkedHashMap<>();
        for (String key : keys) {
            answer.next("of " + key);
            List<String> needing = new ArrayList<>();
            List<String> brought = new ArrayList<>();
            for (String line = answer.peek(); line != null && line.matches("(needs|with) .+"); line = answer.peek()) {
                (line.startsWith("needs") ? needing : brought).add(answer.next().substring(line.indexOf(' ') + 1));
            }
            all.put(key, new Others(List.copyOf(needing), List.copyOf(brought)));
        }
        answer.next("end");
        answer.end();
        return all;
    }

    @Override
    public Object shown(Others value) {
        return value.needing();
    }
}
