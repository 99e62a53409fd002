package dev.suil.internal.plan.warn;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A host at each turn of its plan. What the plan cannot predict counts as it is now. */
public final class Outlook<E extends Exception> {

    /** Asks the host. */
    public interface Reader<E extends Exception> {
        /** @throws dev.suil.internal.support.problem.FactException if one of the facts cannot be read */
        Facts read(Set<Fact<?, ?>> asked) throws E;
    }

    private final List<DueChange> changes;
    private final Reader<E> reader;
    private final List<Facts> turns = new ArrayList<>();
    private Facts now;

    public Outlook(List<DueChange> changes, Facts facts, Reader<E> reader) {
        this.changes = changes;
        this.reader = reader;
        this.now = facts;
        turns.add(facts);
    }

    List<DueChange> changes() {
        return changes;
    }

    /** The facts before the change with this index. */
    Facts before(int index) {
        while (turns.size() <= index) {
            Facts predicted = Facts.of(changes.get(turns.size() - 1).work().predicted());
            Map<Fact<?, ?>, Object> sure = new HashMap<>();
            predicted.all().stream()
                    .filter(fact -> isKnown(fact, predicted))
                    .forEach(fact -> sure.put(fact, predicted.get(fact)));
            turns.add(turns.get(turns.size() - 1).with(sure));
        }
        return turns.get(index);
    }

    Facts atTheEnd() {
        return before(changes.size());
    }

    private static <K, V> boolean isKnown(Fact<K, V> fact, Facts facts) {
        return fact.source().isKnown(facts.get(fact));
    }

    /** The facts before any change, with {@code asked} among them. */
    Facts now(Collection<? extends Fact<?, ?>> asked) throws E {
        Set<Fact<?, ?>> missing = new LinkedHashSet<>(asked);
        missing.removeIf(fact -> now.has(fact) && FilesSource.answers(now.get(fact), fact));
        if (!missing.isEmpty()) {
            Facts read = reader.read(missing);
            now = now.with(missing.stream().collect(Collectors.toMap(fact -> fact, fact -> (Object) read.get(fact))));
        }
        return now;
    }
}
