package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * True if apt can install a version of a package. If the host's index does not have the version, a new index is fetched
 * only for this answer, since the version may have been published later. Installing updates the index too. The answer
 * is also true if no index can be fetched, or if the index does not contain the package at all.
 */
public final class AptVersions extends PerKeySource<AptVersions.Key, Boolean> {

    public static final AptVersions INSTANCE = new AptVersions();

    private AptVersions() {
        super("package.apt-version");
    }

    /** @param version as a module declares it; may end with {@code *} */
    public record Key(String name, String version) {
        @Override
        public String toString() {
            return name + "=" + version;
        }
    }

    public static Fact<Key, Boolean> of(String name, String version) {
        return new Fact<>(INSTANCE, new Key(name, version));
    }

    /** Predicts the facts after the apt sources change, since they may have any version. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        return facts.all().stream()
                .filter(fact -> fact.source() == INSTANCE)
                .collect(Collectors.toMap(fact -> fact, fact -> true));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(
                "LC_ALL=C; export LC_ALL\n" + AptIndex.read() + Bundled.script(AptVersions.class, "apt-versions.sh"));
        for (Key key : keys) {
            script.append("suil_version ")
                    .append(Sh.words(List.of(key.name(), key.version())))
                    .append('\n');
        }
        return script.toString();
    }

    @Override
    protected Boolean read(AnswerReader answer, Key key) {
        return answer.isYes();
    }
}
