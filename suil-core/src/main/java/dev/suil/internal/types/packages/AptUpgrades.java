package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Simulates an upgrade of all packages with apt. It removes no package that another one needs. */
public final class AptUpgrades extends PerKeySource<AptUpgrades.Key, PackageUpgrades> {

    public static final AptUpgrades INSTANCE = new AptUpgrades();

    private AptUpgrades() {
        super("package.apt-upgrades", StandardCharsets.UTF_8);
    }

    /**
     * Identifies a simulation.
     *
     *
     * @param autoremove true to also remove dependencies that no package needs any more
     */
    public record Key(PackageIndex index, boolean autoremove) {
        @Override
        public String toString() {
            return autoremove ? Messages.text("AptUpgrades.withAutoremove") : "upgrade";
        }
    }

    public static Fact<Key, PackageUpgrades> of(PackageIndex index, boolean autoremove) {
        return new Fact<>(INSTANCE, new Key(index, autoremove));
    }

    @Override
    public String script(List<Key> keys) {
        StringBuilder script = new StringBuilder(
                "LC_ALL=C; export LC_ALL\n" + AptIndex.read() + Bundled.script(AptUpgrades.class, "apt-upgrades.sh"));
        for (Key key : keys) {
            script.append("suil_upgrades ")
                    .append(Sh.words(key.index().arguments()))
                    .append(key.autoremove() ? " --auto-remove\n" : "\n");
        }
        return script.toString();
    }

    @Override
    protected PackageUpgrades read(AnswerReader answer, Key key) {
        Map<String, PackageUpgrades.Step> steps = new HashMap<>();
        boolean known = true;
        boolean stale = false;
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] part = line.split("\t", -1);
            if (line.equals("unknown")) {
                known = false;
            } else if (part[0].equals("stale")) {
                stale = true;
            } else if (part.length == 4 && part[0].equals("is") && AptKey.isName(part[1])) {
                steps.put(part[1], new PackageUpgrades.Step(version(part[2]), version(part[3])));
            } else {
                throw answer.wrong();
            }
        }
        return new PackageUpgrades(steps, known, stale);
    }

    private static @Nullable String version(String text) {
        return text.isEmpty() ? null : text;
    }

    @Override
    public boolean isKnown(PackageUpgrades value) {
        return value.known();
    }

    @Override
    public Object shown(PackageUpgrades value) {
        return value.shown();
    }
}
