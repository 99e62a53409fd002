package dev.suil.internal.module.yaml;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.ValueDigest;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.PrintedFacts;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.value.Unknown;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.remark.Remark;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Command;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the fields of items the latest values of the facts that were null at the start, and finds the {@link LateItem}s.
 * Conditions, loops and names keep the values from the start. For one declaration on one thread.
 */
final class LateFields {

    private final YamlModule module;
    private final Mapping configuration;
    private final NodeContext node;
    private final Map<String, @Nullable Object> latest;
    private final PrintedFacts printed;
    private final Definitions.AnyFacts variables;
    private final Variables atStart;
    private final Variables ofFields;
    private final List<LateItem> items = new ArrayList<>();
    private int number;
    private @Nullable List<DeclaredResource> preview;

    /** Declares one item with the given variables for its fields. */
    interface Item {
        List<DeclaredResource> declare(Variables fields, Problems problems);
    }

    LateFields(
            YamlModule module,
            Mapping configuration,
            NodeContext node,
            Map<String, @Nullable Object> start,
            Function<Secret, String> reveal) {
        this.module = module;
        this.configuration = configuration;
        this.node = node;
        Set<String> missing =
                start.keySet().stream().filter(name -> start.get(name) == null).collect(Collectors.toSet());
        Map<String, @Nullable Object> now = module.definitions().values(configuration, node, new Problems());
        Map<String, @Nullable Object> merged = new LinkedHashMap<>(start);
        missing.forEach(name -> merged.put(name, now.get(name)));
        this.latest = merged;
        this.printed = new PrintedFacts(missing);
        this.variables = module.definitions().forAnyFacts(configuration, node, reveal);
        this.atStart = variables.with(start, null);
        this.ofFields = variables.with(latest, printed);
    }

    Variables atStart() {
        return atStart;
    }

    Map<String, @Nullable Object> latest() {
        return latest;
    }

    List<LateItem> items() {
        return List.copyOf(items);
    }

    private Variables inRound(Variables fields, Rounds.Round round) {
        List<String> entry = module.definitions().ofRound(configuration);
        Variables inside = fields;
        for (Rounds.GroupVariables group : round.groups()) {
            inside = module.definitions().define(group.vars(), inside.withValuesOf(group.around(), entry));
        }
        return inside.withValuesOf(round.variables(), entry);
    }

    /** Declares a group. What its fields print counts for each of its items. */
    void group(Rounds.Round round, Consumer<Variables> declare) {
        printed.during(() -> declare.accept(inRound(ofFields, round)));
    }

    void handler(String name, Origin place, Consumer<Variables> declare) {
        note(List.of(LateItem.id(name)), place, printed.during(() -> declare.accept(ofFields)), List.of(), List.of());
    }

    /** @param unbuilt declares a resource that holds the place of one that cannot be built with null */
    List<DeclaredResource> item(
            YamlItem.Typed typed,
            Rounds.Round round,
            Item item,
            Function<Resource, DeclaredResource> unbuilt,
            Problems problems) {
        @Nullable OfflineHost offline = OfflineHost.of(node);
        int traces = offline == null ? 0 : offline.traces().size();
        List<String> names = new ArrayList<>();
        List<PrintedFacts.Use> inName = printed.during(() -> typed.identity()
                .render(round.variables().reportingTo(printed), new Problems())
                .ifPresent(text -> names.addAll(text.texts())));
        List<DeclaredResource> resources = new ArrayList<>();
        Problems own = new Problems();
        List<PrintedFacts.Use> uses = new ArrayList<>(printed.around());
        uses.addAll(printed.during(() -> resources.addAll(item.declare(inRound(ofFields, round), own))));
        boolean lacking = uses.stream().anyMatch(use -> !use.expectsNull() && latest.get(use.fact()) == null);
        if (offline != null && lacking) {
            offline.traces().subList(traces, offline.traces().size()).clear();
            return item.declare(inRound(withUnknowns(uses), round), problems);
        }
        boolean waits = lacking
                && !own.isEmpty()
                && !names.isEmpty()
                && own.list().stream().noneMatch(problem -> problem.code() == ProblemCode.WORKSPACE_INCOMPLETE);
        if (waits) {
            resources.clear();
            names.forEach(name -> resources.add(unbuilt.apply(
                    new LateItem.Unbuilt(new ResourceId(typed.type().name(), name)))));
        } else {
            problems.addAll(own.list());
        }
        List<ResourceId> ids = resources.stream()
                .map(DeclaredResource::resource)
                .filter(one -> !(one instanceof Remark))
                .map(Resource::id)
                .toList();
        note(ids, typed.place(), uses, inName, waits ? own.list() : List.of());
        return resources;
    }

    /** A saved null does not say what an apply will find at the item's turn. */
    private Variables withUnknowns(List<PrintedFacts.Use> uses) {
        Map<String, @Nullable Object> unknown = new LinkedHashMap<>(latest);
        uses.forEach(use -> unknown.put(use.fact(), Unknown.of("facts." + use.fact())));
        return variables.with(unknown, null);
    }

    private List<DeclaredResource> preview() {
        if (preview == null) {
            NodeContext offline = new OfflineHost(
                            node.host(), new RecordedReads(module.facts(configuration, node), true))
                    .under(node);
            try {
                preview = YamlDeclaration.of(module, configuration, offline)
                        .declare(Secret::digest)
                        .resources();
            } catch (SuilException e) {
                preview = List.of(); // the item reports it at its turn
            }
        }
        return preview;
    }

    private void note(
            List<ResourceId> ids,
            Origin place,
            List<PrintedFacts.Use> uses,
            List<PrintedFacts.Use> inName,
            List<Problem> problems) {
        number++;
        if (ids.isEmpty() || (uses.isEmpty() && inName.isEmpty()) || OfflineHost.of(node) != null) {
            return;
        }
        List<LateItem.NullFact> facts = new ArrayList<>();
        for (NamedFact fact : module.definitions().facts()) {
            nullFact(fact, inName, true).ifPresent(facts::add);
            nullFact(fact, latest.get(fact.name()) == null ? uses : List.of(), false)
                    .ifPresent(facts::add);
        }
        String source = ValueDigest.of(List.of(module.digest(), PlainValues.of(configuration, Secret::digest)));
        items.add(new LateItem(number, ids, place, facts, problems, source, this::preview));
    }

    private Optional<LateItem.NullFact> nullFact(NamedFact fact, List<PrintedFacts.Use> uses, boolean inName) {
        boolean unexpected = uses.contains(new PrintedFacts.Use(fact.name(), false));
        if (!unexpected && !uses.contains(new PrintedFacts.Use(fact.name(), true))) {
            return Optional.empty();
        }
        return module.definitions()
                .question(fact, configuration, node)
                .map(question -> new LateItem.NullFact(
                        fact.name(),
                        question,
                        question.key() instanceof Command command && !fact.secret()
                                ? CommandOutput.errorsOf(command)
                                : null,
                        fact.required(),
                        fact.secret(),
                        !unexpected,
                        inName));
    }
}
