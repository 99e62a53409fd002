package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * True if apt does not know a package: the package is not installed, and the index exists but does not contain it. The
 * index is not searched for installed packages, to save time.
 */
public final class AptUnlisted extends BuiltInSource<String, Boolean> {

    public static final AptUnlisted INSTANCE = new AptUnlisted();

    private AptUnlisted() {
        super("package.apt-unlisted");
    }

    /** The fact for a package, with a name that apt accepts. */
    public static Fact<String, Boolean> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    /** Predicts the facts after the apt index changes, since it may contain any package. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        return facts.all().stream()
                .filter(fact -> fact.source() == INSTANCE)
                .collect(Collectors.toMap(fact -> fact, fact -> false));
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + String.join(" ", keys) + "\n" + Bundled.script(AptUnlisted.class, "apt-unlisted.sh");
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Set<String> unlisted = new HashSet<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            if (!keys.contains(line)) {
                throw answer.wrong();
            }
            unlisted.add(line);
        }
        answer.end();
        return byKey(keys, key -> unlisted.contains(key));
    }
}
