package dev.suil.internal.module.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.FormatTwoValues;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleTemplates;
import dev.suil.internal.module.ModuleTemplates.Rendering;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.module.StandInSecrets;
import dev.suil.internal.module.UserData;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A module that is written as a {@code module.yaml}. */
record YamlModule(
        String digest,
        ModuleFolder folder,
        Templates templates,
        ModuleYaml yaml,
        Lazy<ModuleReads> account,
        Lazy<KeyCheck> keys,
        Definitions definitions,
        Configuration rules,
        LastResults last,
        Surprises surprises,
        FormatTwoValues formatTwo)
        implements LoadedModule, ModuleFacts, ModuleTemplates, ModuleValues, ModuleWarnings {

    @Override
    public String name() {
        return folder.name();
    }

    @Override
    public boolean isIncomplete() {
        return folder.isIncomplete();
    }

    @Override
    public Supports supports() {
        return yaml.supports();
    }

    @Override
    public List<Secrets.Use> ownSecrets() {
        return definitions.secrets();
    }

    @Override
    public Set<Class<?>> usedTypes() {
        // A handler counts as an ordinary type. So does a module without items, whose types are known too.
        boolean ordinary = !yaml.handlers().isEmpty() || yaml.items().isEmpty();
        Set<Class<?>> types = new HashSet<>(ordinary ? Set.of(ResourceType.class) : Set.of());
        YamlItem.all(yaml.items()).forEach(item -> {
            if (item instanceof YamlItem.Typed typed) {
                types.add(typed.type().type());
            }
        });
        return types;
    }

    @Override
    public List<Problem> warnings() {
        return folder.ready() ? List.of() : ModuleContent.warnings(folder);
    }

    @Override
    public List<Gap> gaps() {
        return yaml.gaps();
    }

    @Override
    public List<Mistake> mistakes(Mapping configuration) {
        return folder.ready() ? List.of() : keys.get().trueWords(configuration);
    }

    @Override
    public List<Problem> warnings(Mapping configuration) {
        List<Problem> warnings = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (ModuleVariable one : folder.ready() ? List.<ModuleVariable>of() : yaml.vars()) {
            one.texts().values().forEach(text -> read.addAll(text.names()));
            Value hidden = configuration.entries().get(one.name());
            if (hidden != null && !read.contains(one.name())) {
                warnings.add(Problem.of(
                                ProblemCode.MODULE_TEMPLATE,
                                one.value().origin(),
                                Messages.text("YamlModule.hidesData", one.name()))
                        .withPath(one.path())
                        .withOther(hidden.origin())
                        .withHint(Messages.text("YamlModule.hidesDataHint")));
            }
        }
        return warnings;
    }

    @Override
    public List<Problem> warnings(Mapping configuration, NodeContext node) {
        List<Problem> warnings = new ArrayList<>(warnings(configuration));
        if (folder.ready()) {
            return warnings;
        }
        Set<List<Object>> lines = warnings.stream().map(YamlModule::line).collect(Collectors.toSet());
        ModuleScope scope = definitions.scope();
        warnings.addAll(surprises.unsupplied(
                name -> definitions.names(configuration).parts().containsKey(name)));
        surprises
                .of(configuration, (numberKeys, found) -> {
                    with(scope.with(scope.rules().warning(numberKeys, found)), null)
                            .declareWithoutHost(configuration, node);
                })
                .stream()
                .filter(warning -> !lines.contains(line(warning)))
                .forEach(warnings::add);
        return warnings;
    }

    private static List<Object> line(Problem problem) {
        Origin place = problem.place();
        return place == null ? List.of() : List.of(place.file(), place.line());
    }

    @Override
    public List<PathUse> uses() {
        return folder.ready() ? List.of() : account.get().uses();
    }

    @Override
    public Optional<LoadedModule> inFormatTwo() {
        if (!yaml.saysJinja()) {
            return Optional.empty();
        }
        Definitions earlier = with(definitions.scope().with(formatTwo), definitions.assumed()).definitions;
        return Optional.of(new YamlModule(
                digest,
                folder,
                templates,
                yaml,
                account,
                keys,
                earlier,
                rules,
                new LastResults(folder),
                surprises,
                formatTwo));
    }

    @Override
    public boolean rendersWithoutJinja(@Nullable Origin place) {
        return !yaml.saysJinja() && yaml.items().stream().anyMatch(item -> item.renders(place, false));
    }

    @Override
    public List<Mistake> mistakes(Supplier<Set<String>> ofNodes, Predicate<String> inData) {
        List<Mistake> found = new ArrayList<>(yaml.templateKeys());
        if (!folder.ready() && keys.get().hasGuards()) {
            Set<String> known = definitions
                    .names(new Mapping(Entries.empty(), Origin.file("")))
                    .with(ofNodes.get())
                    .with(yaml.allVars().map(ModuleVariable::name).toList())
                    .parts()
                    .keySet();
            found.addAll(keys.get().misspeltGuards(known, inData.or(ModuleScope.RESERVED::contains)));
        }
        return found;
    }

    @Override
    public boolean isReady() {
        return folder.ready();
    }

    @Override
    public ReadKeys reads() {
        return folder.ready()
                        || yaml.items().isEmpty()
                        || usedTypes().stream().anyMatch(PreparedType.class::isAssignableFrom)
                ? ReadKeys.ALL
                : account.get().keys();
    }

    @Override
    public boolean knows(String key) {
        return definitions.scope().keys().contains(key) || reads().names().contains(key);
    }

    @Override
    public boolean hasSchema() {
        return definitions.scope().schema() != null;
    }

    @Override
    public boolean describes(String key) {
        ConfigSchema schema = definitions.scope().schema();
        return schema != null && describes(schema.tree(), key);
    }

    private static boolean describes(JsonNode schema, String key) {
        return schema.path("properties").has(key) || schema.valueStream().anyMatch(part -> describes(part, key));
    }

    @Override
    public Optional<String> likelyMistake(EarlierFiles earlier) {
        return folder.ready() ? Optional.empty() : ModuleYaml.emptyPart(folder, earlier);
    }

    @Override
    public Optional<UserData> userData(Mapping configuration) {
        return UserData.of(folder, configuration);
    }

    @Override
    public List<Problem> check(Mapping configuration) {
        List<Problem> problems = new ArrayList<>(rules.problems(configuration));
        // The names in a ready module are tested, and the search would compile all its templates.
        problems.addAll(folder.ready() ? definitions.check(configuration) : unknownNames(configuration));
        return problems;
    }

    List<Problem> unknownNames(Mapping configuration) {
        List<Problem> problems = new ArrayList<>(definitions.check(configuration));
        problems.addAll(account.get().unknownNames(definitions.names(configuration)));
        problems.addAll(keys.get().misspelt());
        return problems;
    }

    @Override
    public Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
        return !hasFacts()
                ? Set.of()
                : OfflineHost.of(node) != null
                        ? checkedProbes(configuration, node)
                        : last.probes(configuration, node, () -> checkedProbes(configuration, node));
    }

    /** Refuses what must not wait for the host's answers. {@link #declare} reports the other problems. */
    private Set<Fact<?, ?>> checkedProbes(Mapping configuration, NodeContext node) {
        List<Problem> problems = new ArrayList<>();
        StandInSecrets.ALL.forEach(other -> problems.addAll(definitions.secretsInFacts(configuration, node, other)));
        if (isIncomplete()) {
            problems.addAll(notFetched(configuration, node));
        }
        if (!problems.isEmpty()) {
            problems.addAll(check(configuration));
            throw new SuilException(ofNode(problems, node));
        }
        return OfflineHost.of(node) != null ? Set.of() : definitions.reads(configuration, node, new Problems());
    }

    private void declareWithoutHost(Mapping configuration, NodeContext node) {
        YamlDeclaration.of(this, configuration, OfflineHost.unknown(node)).declare(Secret::digest);
    }

    /** The files that a host may need, and that Git has not fetched. */
    private List<Problem> notFetched(Mapping configuration, NodeContext node) {
        try {
            declareWithoutHost(configuration, node);
            return List.of();
        } catch (SuilException e) {
            return e.problems().stream()
                    .filter(problem -> problem.code() == ProblemCode.WORKSPACE_INCOMPLETE)
                    .toList();
        }
    }

    @Override
    public Map<String, @Nullable Object> facts(Mapping configuration, NodeContext node) {
        Map<String, @Nullable Object> values = definitions.values(configuration, node, new Problems());
        for (Map.Entry<String, @Nullable Object> fact : values.entrySet()) {
            if (fact.getValue() instanceof SecretFacts.Hidden hidden) {
                fact.setValue(hidden.toString());
            }
        }
        return values;
    }

    @Override
    public List<String> commandFacts() {
        return definitions.facts().stream()
                .filter(fact -> fact.kind() == NamedFact.Kind.COMMAND && !fact.secret())
                .map(NamedFact::name)
                .toList();
    }

    @Override
    public boolean hasSecretFacts() {
        return definitions.hasSecretFacts();
    }

    @Override
    public List<String> secretFacts(Mapping configuration, NodeContext node) {
        return !definitions.hasSecretFacts()
                ? List.of()
                : definitions.values(configuration, node, new Problems()).values().stream()
                        .flatMap(value -> value instanceof SecretFacts.Hidden hidden
                                ? Stream.of(hidden.value())
                                : Stream.<String>empty())
                        .toList();
    }

    @Override
    public LoadedModule withLateFacts(Facts start) {
        return with(new Definitions(
                definitions.scope(),
                definitions.facts(),
                definitions.vars(),
                definitions.secrets(),
                definitions.assumed(),
                start));
    }

    /** The ready modules have this name for such a fact. */
    @Override
    public LoadedModule withoutHost() {
        boolean onlyInstalled = folder.ready()
                && definitions.facts().size() == 1
                && definitions.facts().get(0).name().equals("installed");
        return onlyInstalled ? assuming(Map.of("installed", List.of())) : this;
    }

    @Override
    public LoadedModule module() {
        return this;
    }

    @Override
    public boolean hasFacts() {
        return definitions.assumed() == null && !definitions.facts().isEmpty();
    }

    @Override
    public LoadedModule assuming(Map<String, @Nullable Object> facts) {
        return with(definitions.scope(), facts);
    }

    @Override
    public Optional<LoadedModule> withKnownQuestions(Mapping configuration, NodeContext node) {
        return Optional.of(with(definitions.withKnownQuestions(configuration, node)));
    }

    private YamlModule with(ModuleScope scope, @Nullable Map<String, @Nullable Object> facts) {
        return with(new Definitions(
                scope, definitions.facts(), definitions.vars(), definitions.secrets(), facts, definitions.start()));
    }

    private YamlModule with(Definitions other) {
        return new YamlModule(digest, folder, templates, yaml, account, keys, other, rules, last, surprises, formatTwo);
    }

    @Override
    public List<Rendering> render(String template, Mapping configuration, NodeContext node) {
        YamlDeclaration declaration = YamlDeclaration.of(this, configuration, node);
        Problems problems = declaration.problems();
        Variables variables = definitions.variables(configuration, node, declaration.facts(), Secret::digest);
        try {
            List<Rendering> renderings = declaration.items(null, Set.of()).render(template, yaml.items(), variables);
            if (problems.isEmpty()) {
                return renderings.isEmpty()
                        ? List.of(new ModuleContent(folder, templates, variables).rendering("", template))
                        : renderings;
            }
        } catch (BadResource e) {
            e.problems().forEach(problems::add);
            if (e.problems().isEmpty()) {
                problems.add(ItemProblem.at(folder.place(ModuleYaml.FILE), String.valueOf(e.getMessage())));
            }
        }
        throw new SuilException(ofNode(problems.list(), node));
    }

    @Override
    public Declarations declare(
            Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force) {
        if (!last.isValid(configuration, rules)) {
            throw new SuilException(ofNode(check(configuration), node));
        }
        YamlDeclaration declaration = YamlDeclaration.of(this, configuration, node);
        return declaration.isReusable()
                ? last.declarations(configuration, node, declaration.facts(), reveal, declaration::declare)
                : declaration.declare(reveal);
    }

    /** Adds the node to problems. A repeated item can have the same problem several times; it is reported once. */
    static List<Problem> ofNode(List<Problem> problems, NodeContext node) {
        return problems.stream()
                .map(problem -> problem.withNode(node.name()))
                .distinct()
                .toList();
    }
}
