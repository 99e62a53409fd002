package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Why apt cannot fetch a new index. It is asked only after that has failed. */
public final class AptUpdateErrors extends BuiltInSource<String, String> {

    static final Fact<String, String> FACT = new Fact<>(new AptUpdateErrors(), "errors");

    private static final Pattern OF_KEY = Pattern.compile("NO_PUBKEY|EXPKEYSIG|REVKEYSIG|Missing key|Signing key");

    private AptUpdateErrors() {
        super("package.apt-update");
    }

    static boolean occurred(Facts facts) {
        return facts.all().stream()
                .anyMatch(fact -> fact.key() instanceof AptKey
                                && facts.get(fact) instanceof PackageStatus is
                                && PackageStatus.NEWEST.equals(is.candidate())
                        || fact.source() instanceof AptUpgrades
                                && facts.get(fact) instanceof PackageUpgrades upgrades
                                && !upgrades.known());
    }

    /** What to read for the reason, if apt could not answer. */
    public static Set<Fact<?, ?>> reads(Facts facts) {
        return occurred(facts) ? Set.of(FACT) : Set.of();
    }

    /** The end of a message; empty if the errors were not read. */
    static String explanation(Facts facts) {
        String said = facts.has(FACT) ? facts.get(FACT) : "";
        return said.isEmpty()
                ? ""
                : Messages.text("AptUpdateErrors.said", said)
                        + (OF_KEY.matcher(said).find() ? Messages.text("AptUpdateErrors.key") : "")
                        + (said.contains(" changed its '") ? Messages.text("AptUpdateErrors.release") : "");
    }

    @Override
    public String script(List<String> keys) {
        return AptIndex.read() + Bundled.script(AptUpdateErrors.class, "apt-update-errors.sh");
    }

    @Override
    public Map<String, String> parse(byte[] output, List<String> keys) {
        return Map.of(
                FACT.key(),
                new String(output, StandardCharsets.UTF_8)
                        .strip()
                        .replaceAll("://[^/\\s]*@", "://")
                        .replaceAll("\\s+", " "));
    }
}
