package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.Texts;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.PrintedFacts;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The host facts and variables that a {@code module.yaml} defines for its items.
 *
 * @param secrets the secrets under {@code vars} and {@code each}
 * @param assumed facts to use instead of the host's answers; null to use the answers
 * @param start see {@link dev.suil.internal.module.ModuleFacts#withLateFacts}; null if no fact is read again
 */
record Definitions(
        ModuleScope scope,
        List<NamedFact> facts,
        List<ModuleVariable> vars,
        List<Secrets.Use> secrets,
        @Nullable Map<String, @Nullable Object> assumed,
        @Nullable Facts start) {

    /** In an {@code each} inside another: {@code outer.item} and {@code outer.key} of that other one. */
    private static final String OUTER = "outer";

    /** The names that items can use outside an {@code each}. */
    VariableNames names(Mapping configuration) {
        return withoutVars(configuration)
                .with(vars.stream().map(ModuleVariable::name).toList())
                .with(hasOwnOuter(configuration) ? List.of() : List.of(OUTER));
    }

    /** Adds the entry of an enclosing {@code each}, unless the module has its own variable of that name. */
    Variables withOuter(Mapping configuration, Variables variables, Map<String, Variables.Found> entry) {
        if (entry.isEmpty() || hasOwnOuter(configuration)) {
            return variables;
        }
        Map<String, @Nullable Object> open = new LinkedHashMap<>();
        Map<String, @Nullable Object> revealed = new LinkedHashMap<>();
        for (String name : ModuleScope.OF_EACH) {
            Variables.Found found = Objects.requireNonNull(entry.get(name));
            open.put(name, found.open());
            revealed.put(name, found.revealed());
        }
        return variables.with(Map.of(OUTER, new Variables.Found(open, revealed)));
    }

    private boolean hasOwnOuter(Mapping configuration) {
        return configuration.entries().has(OUTER)
                || vars.stream().anyMatch(one -> one.name().equals(OUTER));
    }

    private VariableNames withoutVars(Mapping configuration) {
        Set<String> names = new LinkedHashSet<>();
        facts.forEach(fact -> names.add(fact.name()));
        VariableNames known = scope.names(configuration);
        return known.parts().containsKey(ModuleScope.FACTS) ? known : known.with(ModuleScope.FACTS, names);
    }

    /** Checks the definitions themselves for unknown names. */
    List<Problem> check(Mapping configuration) {
        List<Problem> problems = new ArrayList<>();
        VariableNames known = withoutVars(configuration);
        for (ModuleVariable one : vars) {
            known = known.with(List.of(one.name()));
            one.check(known).forEach(problem -> problems.add(problem.withPath(one.path())));
        }
        VariableNames forFacts = scope.names(configuration)
                .with(beforeFacts().stream().map(ModuleVariable::name).toList());
        for (NamedFact fact : facts) {
            if (fact.about() != null) {
                fact.about()
                        .parts()
                        .forEach(part -> part.check(forFacts)
                                .forEach(problem -> problems.add(Texts.placed(problem, fact.place(), fact.path()))));
            } else if (fact.users() != null) {
                fact.users()
                        .check(known.with(HostQuery.USER_FIELDS))
                        .forEach(problem -> problems.add(problem.withPath(fact.path())));
            }
        }
        return problems;
    }

    /** The variables that do not depend on facts, so that facts can use them. */
    private List<ModuleVariable> beforeFacts() {
        List<String> later = new ArrayList<>(List.of(ModuleScope.FACTS));
        List<ModuleVariable> before = new ArrayList<>();
        for (ModuleVariable one : vars) {
            if (one.uses(later)) {
                later.add(one.name());
            } else {
                before.add(one);
            }
        }
        return before;
    }

    /** The names whose values can depend on facts. */
    Set<String> fromFacts() {
        if (facts.isEmpty()) {
            return Set.of();
        }
        Set<String> names = new LinkedHashSet<>(ModuleScope.OF_EACH);
        names.add(ModuleScope.FACTS);
        vars.forEach(one -> names.add(one.name()));
        beforeFacts().forEach(one -> names.remove(one.name()));
        return names;
    }

    /** The facts that must be read from the node for {@link #values}. */
    Set<Fact<?, ?>> reads(Mapping configuration, NodeContext node, Problems problems) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        if (assumed == null && !facts.isEmpty()) {
            Variables variables = forFacts(configuration, node, Secret::digest);
            facts.forEach(fact -> fact.query(variables, node, problems).ifPresent(query -> reads.add(query.fact())));
        }
        return reads;
    }

    /** A problem for each fact that changes if secrets have the values of {@code reveal} instead of their digests. */
    List<Problem> secretsInFacts(Mapping configuration, NodeContext node, Function<Secret, String> reveal) {
        if (facts.isEmpty()
                || secrets.isEmpty()
                        && Secrets.find(null, configuration, KeyPath.ROOT).isEmpty()) {
            return List.of();
        }
        Variables open = forFacts(configuration, node, Secret::digest);
        Variables revealed = forFacts(configuration, node, reveal);
        return facts.stream()
                .flatMap(fact -> fact.secret(open, revealed, node.facts()).stream())
                .toList();
    }

    private Variables forFacts(Mapping configuration, NodeContext node, Function<Secret, String> reveal) {
        return define(beforeFacts(), scope.variables(names(configuration), configuration, node, null, reveal));
    }

    /** The fact values. A value is null if its subject does not exist or the fact was not read. */
    Map<String, @Nullable Object> values(Mapping configuration, NodeContext node, Problems problems) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        if (assumed != null) {
            facts.forEach(fact -> values.put(fact.name(), assumed.get(fact.name())));
        } else if (!facts.isEmpty() && node.host() instanceof OfflineHost offline) {
            Variables variables = forFacts(configuration, node, Secret::digest);
            facts.forEach(fact -> values.put(
                    fact.name(),
                    offline.reads()
                            .fact(
                                    fact.name(),
                                    () -> fact.question(variables)
                                            + (fact.secret() ? ", secret" : "")
                                            + (fact.required() ? ", required" : ""))));
        } else if (!facts.isEmpty()) {
            Variables variables = forFacts(configuration, node, Secret::digest);
            for (NamedFact fact : facts) {
                Optional<HostQuery<?>> query = fact.query(variables, node, problems)
                        .filter(asked -> node.facts().has(asked.fact()));
                values.put(
                        fact.name(),
                        query.isPresent() ? fact.value(query.get(), node.facts(), variables, problems) : null);
            }
        }
        for (NamedFact fact : facts) {
            if (fact.secret() && values.get(fact.name()) instanceof String text && !text.isEmpty()) {
                values.put(
                        fact.name(),
                        OfflineHost.of(node) == null
                                ? new SecretFacts.Hidden(fact, text)
                                : Unknown.of(fact.path().toString()));
            }
        }
        return values;
    }

    Definitions withKnownQuestions(Mapping configuration, NodeContext node) {
        Variables variables = forFacts(configuration, OfflineHost.unknown(node), Secret::digest);
        RecordedReads reads = Objects.requireNonNull(variables.reads());
        List<NamedFact> known = facts.stream()
                .filter(fact -> {
                    Set<String> own = new LinkedHashSet<>();
                    reads.into(own, () -> fact.question(variables));
                    return !reads.readsUnknownData(own);
                })
                .toList();
        return new Definitions(scope, known, vars, secrets, assumed, start);
    }

    /** What a fact asks the host; empty if it is invalid. */
    Optional<Fact<?, ?>> question(NamedFact fact, Mapping configuration, NodeContext node) {
        return fact.query(forFacts(configuration, node, Secret::digest), node, new Problems())
                .map(HostQuery::fact);
    }

    boolean hasSecretFacts() {
        return facts.stream().anyMatch(NamedFact::secret);
    }

    /** The variables that each round of an {@code each} sets. */
    List<String> ofRound(Mapping configuration) {
        return hasOwnOuter(configuration) ? ModuleScope.OF_EACH : List.of("item", "key", OUTER);
    }

    /**
     * The variables for the items.
     *
     * @param values the values of the facts
     * @param reveal returns the string to use for a secret
     */
    Variables variables(
            Mapping configuration,
            NodeContext node,
            Map<String, @Nullable Object> values,
            Function<Secret, String> reveal) {
        return hasSecretFacts()
                ? forAnyFacts(configuration, node, reveal).with(values, null)
                : define(vars, scope.variables(names(configuration), configuration, node, values, reveal));
    }

    /** Makes variables for different values of the facts. They all follow the same secrets. */
    interface AnyFacts {
        Variables with(Map<String, @Nullable Object> values, @Nullable PrintedFacts printed);
    }

    AnyFacts forAnyFacts(Mapping configuration, NodeContext node, Function<Secret, String> reveal) {
        SecretFacts hidden = new SecretFacts(reveal);
        Variables data = scope.variables(names(configuration), configuration, node, null, hidden);
        return (values, printed) ->
                define(vars, hidden.define(printed == null ? data : data.reportingTo(printed), values));
    }

    /**
     * Renders the variables in order. A rendering error is reported only where the variable is used. One that needs a
     * missing key of its own name stays undefined.
     */
    Variables define(List<ModuleVariable> vars, Variables variables) {
        Variables defined = variables;
        for (Secrets.Use use : secrets) {
            defined = defined.expecting(use.secret());
        }
        for (ModuleVariable one : vars) {
            try {
                Variables known = defined;

                defined = known.with(Map.of(one.name(), known.defining(one.name(), () -> one.render(known, scope))));
            } catch (TemplateException e) {
                defined = e.lacks(one.name()) ? defined : defined.broken(one.name(), e.problem());
            }
        }
        return defined;
    }
}
