package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.template.eval.PrintedFacts;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.template.eval.SecretTrail;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.problem.Problem;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values that strings, expressions and templates can use, for one declaration on one thread.
 *
 * <p>A value that contains a secret has two versions. Strings and templates get the plain text if it may be revealed.
 * Conditions always get the digest: the resources that a module declares must never depend on a secret.
 */
public final class Variables {

    private final VariableNames names;
    private final Map<String, @Nullable Object> open;
    private final Map<String, @Nullable Object> revealed;
    private final Function<Secret, String> reveal;
    private final Map<String, Problem> broken;
    private final Trails trails;
    private final RenderRules rules;
    /** What all copies of the variables of one declaration share. */
    private record Trails(SecretTrail secrets, Set<JoinedLine> joined) {}

    private Variables(
            VariableNames names,
            Map<String, @Nullable Object> open,
            Map<String, @Nullable Object> revealed,
            Function<Secret, String> reveal,
            Map<String, Problem> broken,
            Trails trails,
            RenderRules rules) {
        this.trails = trails;
        this.rules = rules;
        this.names = names;
        this.open = open;
        this.revealed = revealed;
        this.reveal = reveal;
        this.broken = broken;
    }

    /**
     * Creates variables.
     *
     * @param names all known names; some may have no value
     * @param values builds the values, given a function that converts secrets to strings; the values consist of maps,
     *     lists, strings, numbers, booleans and null
     * @param reveal returns the string to use for a secret in strings and templates
     */
    public static Variables of(
            VariableNames names,
            Function<Function<Secret, String>, Map<String, @Nullable Object>> values,
            Function<Secret, String> reveal) {
        boolean[] secrets = {false};
        SecretTrail trail = new SecretTrail(reveal);
        Map<String, @Nullable Object> revealed = Collections.unmodifiableMap(values.apply(secret -> {
            String text = trail.enter(secret, reveal.apply(secret));
            secrets[0] |= !text.equals(secret.digest());
            return text;
        }));
        return new Variables(
                names,
                secrets[0]
                        ? Collections.unmodifiableMap(values.apply(secret -> trail.enter(secret, secret.digest())))
                        : revealed,
                revealed,
                reveal,
                Map.of(),
                new Trails(trail, new LinkedHashSet<>(0)),
                RenderRules.PLAIN);
    }

    /** Returns a copy that follows {@code other}. */
    public Variables with(RenderRules other) {
        return new Variables(names, open, revealed, reveal, broken, trails, other);
    }

    /** Returns a copy whose renderings report to {@code printed}. */
    public Variables reportingTo(PrintedFacts printed) {
        return with(rules.reportingTo(printed));
    }

    /** Returns a copy with the values that some variables have in {@code other}, and with its known names. */
    public Variables withValuesOf(Variables other, List<String> some) {
        Map<String, Found> values = new HashMap<>();
        some.stream()
                .filter(other.revealed::containsKey)
                .forEach(name -> values.put(name, new Found(other.open.get(name), other.revealed.get(name))));
        return with(values).knowing(other.names.parts().keySet());
    }

    /** Computes the variable {@code name}, so that each use of it counts as a use of what it has read. */
    public Found defining(String name, Supplier<Found> value) {
        RecordedReads reads = rules.reads();
        PrintedFacts printed = rules.printed();
        Supplier<Found> recorded = reads == null ? value : () -> reads.defining(name, value);
        return printed == null ? recorded.get() : printed.assigning(List.of(name), recorded);
    }

    /** Returns a copy with additional known names that have no value. */
    public Variables knowing(Collection<String> more) {
        return more.isEmpty() ? this : new Variables(names.with(more), open, revealed, reveal, broken, trails, rules);
    }

    /** Returns a copy with additional variables, whose names must already be known. */
    public Variables with(Map<String, Found> more) {
        Map<String, @Nullable Object> values = new HashMap<>(revealed);
        more.forEach((name, value) -> values.put(name, value.revealed()));
        Map<String, @Nullable Object> all = Collections.unmodifiableMap(values);
        Map<String, Problem> invalid = broken;
        if (isBroken()) {
            invalid = new HashMap<>(broken);
            invalid.keySet().removeAll(more.keySet());
        }
        if (!confidential()) {
            return new Variables(names, all, all, reveal, invalid, trails, rules);
        }
        Map<String, @Nullable Object> digests = new HashMap<>(open);
        more.forEach((name, value) -> digests.put(name, value.open()));
        return new Variables(names, Collections.unmodifiableMap(digests), all, reveal, invalid, trails, rules);
    }

    /**
     * A value.
     *
     * @param open the value with secrets replaced by digests
     * @param revealed the value used to render strings; the same as {@code open} if it has no secrets
     */
    public record Found(@Nullable Object open, @Nullable Object revealed) {
        public static Found of(@Nullable Object value) {
            return new Found(value, value);
        }
    }

    /** Whether the values contain the plain text of a secret. If so, no message may show a value. */
    public boolean confidential() {
        return open != revealed;
    }

    /** Returns variables that keep both versions of later values, which can contain {@code secret}. */
    public Variables expecting(Secret secret) {
        return confidential() || reveal(secret).equals(secret.digest())
                ? this
                : new Variables(
                        names,
                        Collections.unmodifiableMap(new HashMap<>(open)),
                        revealed,
                        reveal,
                        broken,
                        trails,
                        rules);
    }

    /** Returns a copy with all secrets replaced by digests. */
    public Variables publicly() {
        return new Variables(names, open, open, Secret::digest, broken, trails, rules);
    }

    /** Returns a copy in which {@code name} is marked as invalid. Every use of it reports {@code problem}. */
    public Variables broken(String name, Problem problem) {
        Map<String, Problem> all = new HashMap<>(broken);
        all.put(name, problem);
        return new Variables(names, open, revealed, reveal, Map.copyOf(all), trails, rules);
    }

    /** Returns these variables for use in a condition, where a missing value is not reported. */
    Variables unbroken() {
        return isBroken() ? new Variables(names, open, revealed, reveal, Map.of(), trails, rules) : this;
    }

    boolean isBroken() {
        return !broken.isEmpty();
    }

    Optional<Problem> problem(String name) {
        return Optional.ofNullable(broken.get(name));
    }

    /** The values of some variables as text, with digests for secrets. */
    public String shown(List<String> some) {
        return some.stream().map(name -> name + "=" + open.get(name)).collect(Collectors.joining("\n"));
    }

    /** The string to use for {@code secret}. */
    public String reveal(Secret secret) {
        return secrets().enter(secret, reveal.apply(secret));
    }

    /** Where the secret is written that the last expression used; null if none has used one. */
    public @Nullable Origin lastSecret() {
        return secrets().last();
    }

    /** Whether {@code value} is a secret, or is computed from one. */
    public boolean isSecret(@Nullable Object value) {
        return secrets().isSecret(value);
    }

    /** The lines that tags have joined in all that was rendered with these variables and their copies. */
    public List<JoinedLine> joinedLines() {
        return List.copyOf(trails.joined());
    }

    void joined(JoinedLine line) {
        trails.joined().add(line);
    }

    SecretTrail secrets() {
        return trails.secrets();
    }

    RenderRules rules() {
        return rules;
    }

    VariableNames names() {
        return names;
    }

    Map<String, @Nullable Object> open() {
        return open;
    }

    Map<String, @Nullable Object> revealed() {
        return revealed;
    }

    /** Null if these variables are for a host. */
    public @Nullable RecordedReads reads() {
        return rules.reads();
    }

    public boolean isUnknown(@Nullable Object value) {
        RecordedReads reads = reads();
        return reads != null && reads.isUnknown(value);
    }
}
