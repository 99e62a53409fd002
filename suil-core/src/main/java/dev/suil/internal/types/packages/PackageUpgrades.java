package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes that an upgrade of all packages would make.
 *
 * @param steps the changes by package name
 * @param known false if the host cannot tell: its package index cannot be updated, or the result depends on earlier
 *     operations
 * @param stale true if they come from an index that could not be updated
 */
public record PackageUpgrades(Map<String, Step> steps, boolean known, boolean stale) {

    public static final PackageUpgrades NONE = new PackageUpgrades(Map.of(), true);
    public static final PackageUpgrades UNKNOWN = new PackageUpgrades(Map.of(), false);

    /**
     * @param from the installed version; null if the package is new
     * @param to the version after the upgrade; null if the package is removed
     */
    public record Step(@Nullable String from, @Nullable String to) {}

    public PackageUpgrades {
        steps = Collections.unmodifiableMap(new TreeMap<>(steps));
    }

    public PackageUpgrades(Map<String, Step> steps, boolean known) {
        this(steps, known, false);
    }

    /** Predicts the known facts after {@code names} were changed. */
    public static Map<Fact<?, ?>, Object> without(Set<String> names, Facts facts) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (facts.get(fact) instanceof PackageUpgrades upgrades) {
                Map<String, Step> left = new TreeMap<>(upgrades.steps);
                left.keySet().removeAll(names);
                predicted.put(fact, new PackageUpgrades(left, upgrades.known));
            }
        }
        return predicted;
    }

    /** Predicts the known facts after the package repositories change. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (facts.get(fact) instanceof PackageUpgrades) {
                predicted.put(fact, UNKNOWN);
            }
        }
        return predicted;
    }

    /** The values that may be shown and recorded. */
    Object shown() {
        Map<String, Object> shown = new LinkedHashMap<>();
        steps.forEach((name, step) -> shown.put(name, step.to() == null ? "removed" : step.to()));
        return known ? shown : Messages.text("PackageUpgrades.unknown");
    }
}
