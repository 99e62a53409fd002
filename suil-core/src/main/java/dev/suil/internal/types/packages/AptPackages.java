package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Packages on Debian and related systems. One dpkg listing covers all packages. */
public final class AptPackages extends BuiltInSource<AptKey, PackageStatus> {

    public static final AptPackages INSTANCE = new AptPackages();

    private static final Set<String> CONFIGURED = Set.of("installed", "triggers-awaited", "triggers-pending");
    private static final Set<String> HALF = Set.of("half-installed", "unpacked", "half-configured");

    private AptPackages() {
        super("package.apt");
    }

    /** Predicts the facts after the apt repositories change, since they may have newer versions. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (fact.key() instanceof AptKey key && key.candidate() && facts.get(fact) instanceof PackageStatus is) {
                unsettled.put(fact, is.withCandidate(PackageStatus.NEWEST));
            }
        }
        return unsettled;
    }

    @Override
    public String script(List<AptKey> keys) {
        String names = keys.stream().map(AptKey::base).distinct().collect(Collectors.joining(" "));
        Map<PackageIndex, List<String>> candidates = new LinkedHashMap<>();
        for (AptKey key : keys) {
            if (key.index() != null) {
                candidates
                        .computeIfAbsent(key.index(), index -> new ArrayList<>())
                        .add(key.name());
            }
        }
        StringBuilder script = new StringBuilder("names=" + Sh.quote(names) + "\n")
                .append(Bundled.script(AptPackages.class, "apt-packages.sh"))
                .append(Bundled.script(AptPackages.class, "apt-automatic.sh"))
                .append(
                        candidates.isEmpty()
                                ? ""
                                : AptIndex.read() + Bundled.script(AptPackages.class, "apt-candidates.sh"));
        candidates.forEach((index, wanted) -> script.append("suil_candidates ")
                .append(Sh.words(List.of(index.toString(), index.release() == null ? "" : index.release())))
                .append(' ')
                .append(Sh.words(index.arguments()))
                .append(' ')
                .append(Sh.words(wanted))
                .append('\n'));
        return script.append("echo end\n").toString();
    }

    @Override
    public Map<AptKey, PackageStatus> parse(byte[] output, List<AptKey> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        String machine = answer.next("arch\t");
        Map<String, String> versions = new HashMap<>();
        Map<String, String> halves = new HashMap<>();
        Map<String, String> providers = new HashMap<>();
        Map<String, String> replaced = new HashMap<>();
        Map<String, String> candidates = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        Set<String> stale = new HashSet<>();
        Set<String> configured = new HashSet<>();
        Set<String> held = new HashSet<>();
        Set<String> automatic = new HashSet<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] part = line.split("\t", -1);
            if (part[0].equals("is") && part.length == 5) {
                if (CONFIGURED.contains(part[3])) {
                    versions.put(part[1] + ":" + part[2], part[4]);
                } else if (HALF.contains(part[3])) {
                    halves.put(part[1] + ":" + part[2], part[4]);
                } else if (part[3].equals("config-files")) {
                    configured.add(part[1] + ":" + part[2]);
                }
            } else if (part[0].equals("provides") && part.length == 3) {
                providers.putIfAbsent(part[1], part[2]);
            } else if (part[0].equals("real") && part.length == 3) {
                providers.remove(part[1]);
                replaced.put(part[1], part[2]);
            } else if (part[0].equals("held") && part.length == 3) {
                held.add(part[1] + ":" + part[2]);
            } else if (part[0].equals("automatic") && part.length == 3) {
                automatic.add(part[1] + ":" + part[2]);
            } else if (part[0].equals("candidate") && part.length == 4) {
                candidates.put(part[1] + " " + part[2], part[3]);
            } else if (part[0].equals("unknown") && part.length == 2) {
                unknown.add(part[1]);
            } else if (part[0].equals("stale") && part.length == 2) {
                stale.add(part[1]);
            } else {
                throw answer.wrong();
            }
        }
        answer.end();
        Map<AptKey, PackageStatus> packages = new LinkedHashMap<>();
        for (AptKey key : keys) {
            boolean anyArch = key.name().equals(key.base());
            String full = anyArch ? key.name() + ":" + machine : key.name();
            String exact = versions.get(full);
            String version = exact != null ? exact : versions.get(key.base() + ":all");
            String half = halves.getOrDefault(full, halves.get(key.base() + ":all"));
            packages.put(
                    key,
                    new PackageStatus(
                            version != null,
                            version != null ? version : half,
                            anyArch ? providers.get(key.name()) : null,
                            unknown.contains(String.valueOf(key.index()))
                                    ? PackageStatus.NEWEST
                                    : candidate(key, machine, candidates),
                            held.contains(full) || exact == null && held.contains(key.base() + ":all"),
                            version != null && automatic.contains(full),
                            configured.contains(full) || configured.contains(key.base() + ":all"),
                            replaced.getOrDefault(key.name(), ""),
                            stale.contains(String.valueOf(key.index()))));
        }
        return packages;
    }

    /** The version that apt would install. apt leaves out the architecture in its answer if it is the node's own. */
    private static @Nullable String candidate(AptKey key, String machine, Map<String, String> candidates) {
        String exact = candidates.get(key.index() + " " + key.name());
        return exact == null && key.name().endsWith(":" + machine)
                ? candidates.get(key.index() + " " + key.base())
                : exact;
    }

    @Override
    public boolean isKnown(PackageStatus value) {
        return !PackageStatus.NEWEST.equals(value.candidate());
    }

    @Override
    public Object shown(PackageStatus value) {
        return value.shown();
    }
}
