package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.OpenLists;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.eval.UnknownTerms;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates the {@code each} and the {@code when} of items. */
record Rounds(Mapping configuration, Definitions definitions, Problems problems) {
    private static final KeyPath RESOURCES = KeyPath.of("resources");

    /** Loops within loops multiply, so a few lines can ask for more items than fit into memory. */
    private static final int MOST_REPEATS = 1_000_000;

    /**
     * One repetition of an item.
     *
     * @param entry {@code item} and {@code key} of the nearest {@code each}; empty outside any
     * @param guard the unknown conditions and loops that it depends on; empty for none
     * @param reads what was read to get here, if reads are recorded
     * @param place the path of {@code item} among such reads; null if it has none
     * @param skippable whether the guard has more than the gaps of lookups, so that an error may never happen
     * @param groups the variables of the groups around it, outermost first
     * @param repeats how often the loops around it repeat
     */
    record Round(
            Variables variables,
            Map<String, Variables.Found> entry,
            String guard,
            Set<String> reads,
            @Nullable String place,
            boolean skippable,
            List<GroupVariables> groups,
            Repeats repeats) {
        /** What is around the items of a module. */
        static Round outermost(Variables variables) {
            return new Round(
                    variables, Map.of(), "", Set.of(), null, false, List.of(), new Repeats(1, new AtomicBoolean()));
        }

        @Nullable
        Object key() {
            return entry.getOrDefault("key", Variables.Found.of(null)).open();
        }

        /** Runs {@code step}, and records its reads for this round. */
        <T extends @Nullable Object> T recording(Supplier<T> step) {
            RecordedReads recorded = variables.reads();
            return recorded == null ? step.get() : recorded.inRound(reads, place, step);
        }

        private Round inner() {
            return variables.reads() == null
                    ? this
                    : new Round(variables, entry, guard, new HashSet<>(reads), place, skippable, groups, repeats);
        }

        private Round with(Repeats other) {
            return new Round(variables, entry, guard, reads, place, skippable, groups, other);
        }

        private Round knowing(List<String> names) {
            return new Round(variables.knowing(names), entry, guard, reads, place, skippable, groups, repeats);
        }

        private Round guarded(Unknown by, boolean maySkip) {
            return new Round(
                    variables,
                    entry,
                    guard.isEmpty() ? by.toString() : guard + " and " + by,
                    reads,
                    place,
                    skippable || maySkip,
                    groups,
                    repeats);
        }
    }

    /**
     * @param times the product of the lengths of the loops
     * @param refused shared by all rounds of an item, so that they end once one has too many
     */
    record Repeats(long times, AtomicBoolean refused) {}

    /** @param around the variables of the round in which {@code vars} were computed */
    record GroupVariables(List<ModuleVariable> vars, Variables around) {}

    /** The round for the items of a group, with its variables. */
    Round inside(YamlItem.Group group, Round round) {
        if (group.vars().isEmpty()) {
            return round;
        }
        Variables around = round.variables()
                .knowing(group.vars().stream().map(ModuleVariable::name).toList());
        List<GroupVariables> groups = new ArrayList<>(round.groups());
        groups.add(new GroupVariables(group.vars(), around));
        return new Round(
                definitions.define(group.vars(), around),
                round.entry(),
                round.guard(),
                round.reads(),
                round.place(),
                round.skippable(),
                groups,
                round.repeats());
    }

    /** Each time that an item is declared; none if its condition is false. */
    List<Round> of(YamlItem.Common common, Round around) {
        Round outside = around.knowing(common.guarded());
        try {
            Round whole = common.asksOfEach() ? outside.inner() : wanted(common, outside.inner());
            YamlItem.Each each = common.each();
            if (whole == null || whole.repeats().refused().get()) {
                return List.of();
            } else if (each == null) {
                return List.of(whole);
            }
            Problems own = new Problems();
            List<Round> rounds = new Rounds(configuration, definitions, own).repeated(common, each, whole);
            RecordedReads reads = whole.variables().reads();
            if (!own.isEmpty() && isFalseForAll(common, whole)) {
                return List.of();
            } else if (reads != null && whole.skippable() && !own.isEmpty()) {
                reads.giveUp();
            } else {
                problems.addAll(own.list());
            }
            return rounds;
        } catch (TemplateException e) {
            problems.add(e.problem());
            return List.of();
        }
    }

    private List<Round> repeated(YamlItem.Common common, YamlItem.Each each, Round whole) {
        Variables variables = whole.variables();
        RecordedReads reads = variables.reads();
        String list = reads == null
                ? null
                : whole.recording(() -> each.path().map(path -> reads.place(path.segments())))
                        .orElse(null);
        List<Round> rounds = new ArrayList<>();
        try {
            // A round over a part of the configuration reads only its own entry.
            Variables.Found found =
                    (list == null ? whole : whole.inner()).recording(() -> each.find(variables, definitions.scope()));
            boolean unknown = variables.isUnknown(found.open());
            String source = unknown ? UnknownTerms.written(found.open()) : "";
            List<Map<String, Variables.Found>> entries = unknown
                    ? List.of(Map.of(
                            "key",
                            Variables.Found.of(Unknown.of("key of " + source)),
                            "item",
                            Variables.Found.of(Unknown.of("item of " + source))))
                    : each(each, found, variables);
            String open = reads != null && OpenLists.is(found.open())
                    ? Unknown.of(UnknownTerms.written(found.open())).expression()
                    : null;
            for (Map<String, Variables.Found> entry : entries) {
                Object key = Objects.requireNonNull(entry.get("key")).open();
                Variables.Found item = Objects.requireNonNull(entry.get("item"));
                String place = list == null ? null : list + key + "/";
                Map<String, Variables.Found> one = open == null
                        ? entry
                        : Map.of(
                                "key",
                                Variables.Found.of(Unknown.of("key " + key + " of " + open)),
                                "item",
                                new Variables.Found(Unknown.single(item.open()), Unknown.single(item.revealed())));
                Round round = new Round(
                                definitions
                                        .withOuter(configuration, variables, whole.entry())
                                        .with(one),
                                one,
                                whole.guard(),
                                whole.reads(),
                                place,
                                whole.skippable(),
                                whole.groups(),
                                whole.repeats())
                        .inner();
                if (place != null) {
                    round.reads().add(place + RecordedReads.EXISTS);
                }
                if (unknown || (open != null && Unknown.isGap(item.open()))) {
                    round = round.guarded(
                            Unknown.of("each of " + (unknown ? source : UnknownTerms.written(item.open()))), unknown);
                }
                try {
                    Optional.ofNullable(common.asksOfEach() ? wanted(common, round) : round)
                            .ifPresent(rounds::add);
                } catch (TemplateException e) {
                    problems.add(new LoopEntry(configuration, each, round).named(e.problem()));
                    return List.of();
                }
            }
            Repeats repeats = new Repeats(
                    whole.repeats().times() * rounds.size(), whole.repeats().refused());
            if (repeats.times() > MOST_REPEATS) {
                repeats.refused().set(true);
                problems.add(ItemProblem.at(
                                each.place(), RESOURCES.child("each"), Messages.text("Rounds.tooMany", MOST_REPEATS))
                        .withHint(Messages.text("Rounds.tooManyHint")));
                return List.of();
            }
            return rounds.stream().map(round -> round.with(repeats)).toList();
        } catch (TemplateException e) {
            problems.add(e.problem());
            return List.of();
        }
    }

    /** Whether the condition is false for any entry, so that the list need not exist: {@code x is defined and item.on}. */
    private static boolean isFalseForAll(YamlItem.Common common, Round whole) {
        Expression when = common.when();
        return when != null && whole.recording(() -> when.isFalseWithout(ModuleScope.OF_EACH, whole.variables()));
    }

    /** Null if the condition is false. */
    private static @Nullable Round wanted(YamlItem.Common common, Round round) {
        Expression when = common.when();
        Object truth = when == null ? true : round.recording(() -> when.truth(round.variables()));
        return truth instanceof Unknown unknown
                ? round.guarded(unknown, true)
                : Boolean.TRUE.equals(truth) ? round : null;
    }

    /** The variables {@code item} and {@code key} for each repetition. */
    private List<Map<String, Variables.Found>> each(YamlItem.Each each, Variables.Found found, Variables variables) {
        @Nullable Map<?, ?> open = entries(found.open());
        @Nullable Map<?, ?> revealed = entries(found.revealed());
        if (open == null || revealed == null
                ? variables.isSecret(found.open())
                : !open.keySet().equals(revealed.keySet())) {
            problems.add(
                    ItemProblem.at(each.place(), RESOURCES.child("each"), Messages.text("YamlResources.secretDecides"))
                            .withOther(variables.lastSecret())
                            .withHint(Messages.text("YamlResources.secretDecidesHint")));
            return List.of();
        } else if (open == null || revealed == null) {
            Optional<Value> value = each.path().flatMap(path -> ResolvedNode.at(configuration, path));
            String what = value.map(Kinds::one).orElse("this");
            problems.add(ItemProblem.at(
                            each.place(),
                            RESOURCES.child("each"),
                            each.path()
                                    .map(path -> Messages.text("YamlResources.pathNotIterable", path, what))
                                    .orElse(Messages.text("YamlResources.notIterable")))
                    .withOther(value.map(Value::origin).orElse(null)));
            return List.of();
        }
        List<Map<String, Variables.Found>> rounds = new ArrayList<>();

        open.forEach((key, value) -> rounds.add(
                Map.of("key", Variables.Found.of(key), "item", new Variables.Found(value, revealed.get(key)))));
        return rounds;
    }

    /**
     * Returns a mapping's entries, or a list's items keyed by index. Returns an empty map for null, and null for any
     * other value.
     */
    private static @Nullable Map<?, ?> entries(@Nullable Object value) {
        if (value instanceof Collection<?> list) {
            Map<Long, @Nullable Object> entries = new LinkedHashMap<>();
            list.forEach(one -> entries.put((long) entries.size(), one));
            return entries;
        }
        return value == null ? Map.of() : value instanceof Map<?, ?> map ? map : null;
    }
}
