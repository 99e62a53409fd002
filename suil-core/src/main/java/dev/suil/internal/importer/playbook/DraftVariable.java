package dev.suil.internal.importer.playbook;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One meaning of a name in a draft. A name can have several in one module.
 *
 * @param value what the module writes for it. A computed value reads its own name from the data
 * @param reads the variables that the value needs, each after those that it needs itself
 * @param input where the data gets it from; null if it does not read the data. It is no part of the meaning
 */
record DraftVariable(
        String name,
        Kind kind,
        Object value,
        List<DraftVariable> reads,
        @Nullable DataInput input) {

    DraftVariable(String name, Kind kind, Object value, List<DraftVariable> reads) {
        this(name, kind, value, reads, null);
    }

    enum Kind {
        /** In the data of each node. */
        DATA,
        /** In the data of some nodes, or of none. */
        OPTIONAL,
        /** Not translated, so that the user must define it. Its value says why. */
        MISSING,
        /** Under {@code vars} of the module or a group. */
        COMPUTED,
        /** Under {@code facts}. Its name starts with {@code facts.} */
        FACT,
        /** The entry of a loop. Its value is the loop's place. */
        ENTRY
    }

    boolean isData() {
        return kind == Kind.DATA || kind == Kind.OPTIONAL || kind == Kind.MISSING;
    }

    DraftVariable from(@Nullable DataInput other) {
        return new DraftVariable(name, kind, value, reads, other);
    }

    List<DraftVariable> withReads() {
        return Plain.concat(reads, List.of(this));
    }

    /** @throws GapException if one of them is missing */
    static List<DraftVariable> complete(List<DraftVariable> variables) {
        variables.forEach(one -> GapException.throwIf(one.kind == Kind.MISSING, one.value.toString()));
        return variables;
    }

    static boolean any(Collection<DraftVariable> variables, Kind kind) {
        return variables.stream().anyMatch(one -> one.kind == kind);
    }

    /** The names that have more than one meaning. Loops can share a name. */
    static Set<String> ambiguous(Collection<DraftVariable> variables) {
        Set<String> seen = new HashSet<>();
        return variables.stream()
                .filter(one -> one.kind != Kind.ENTRY)
                .distinct()
                .map(DraftVariable::name)
                .filter(name -> !seen.add(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    // The reads of each read are in the list too, so a deep comparison would take exponential time.
    private List<Object> outline() {
        return (isData() ? List.of(this) : withReads())
                .stream()
                        .filter(one -> !one.isData() || one.name.equals(name) || one.kind == Kind.MISSING)
                        .<Object>map(one -> List.of(one.name, one.kind, one.value))
                        .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DraftVariable that
                && name.equals(that.name)
                && outline().equals(that.outline());
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
