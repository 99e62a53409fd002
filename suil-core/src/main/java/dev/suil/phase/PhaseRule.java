package dev.suil.phase;

import dev.suil.NodeView;
import java.util.function.Predicate;

/** @deprecated use {@link dev.suil.PhaseRule} */
@Deprecated
public record PhaseRule(dev.suil.PhaseRule current) {

    public static PhaseRule of(String name, Predicate<? super NodeView> when) {
        return new PhaseRule(dev.suil.PhaseRule.of(name, when));
    }

    public static PhaseRule rest(String name) {
        return new PhaseRule(dev.suil.PhaseRule.rest(name));
    }

    public PhaseRule inParallel(int nodes) {
        return new PhaseRule(current.inParallel(nodes));
    }

    public String name() {
        return current.name();
    }
}
