package dev.suil.internal.module.yaml;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.internal.module.Notifications;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.UserData;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.Variables;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.HashMap;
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
 * Declares the items and handlers of a {@code module.yaml} for one node.
 *
 * @param facts the values of its facts at the start
 */
record YamlDeclaration(
        YamlModule module,
        Mapping configuration,
        NodeContext node,
        Map<String, @Nullable Object> facts,
        Problems problems) {

    static YamlDeclaration of(YamlModule module, Mapping configuration, NodeContext node) {
        Problems problems = new Problems();
        @Nullable Facts start = module.definitions().start();
        NodeContext first =
                start == null || start.all().isEmpty() || OfflineHost.of(node) != null ? node : node.with(start);
        return new YamlDeclaration(
                module, configuration, node, module.definitions().values(configuration, first, problems), problems);
    }

    /** Whether its result depends only on the configuration, the node and {@link #facts}. */
    boolean isReusable() {
        return problems.isEmpty()
                && OfflineHost.of(node) == null
                && !hasLateFacts()
                && !module.definitions().hasSecretFacts();
    }

    /** The ready modules are written for the values at the start. */
    private boolean hasLateFacts() {
        return !module.folder().ready()
                && (module.definitions().start() != null || OfflineHost.of(node) != null)
                && facts.containsValue(null);
    }

    YamlResources items(@Nullable LateFields late, Set<String> skippedHandlers) {
        Notifications notifications = new Notifications(module.yaml().handlers().keySet(), skippedHandlers);
        return new YamlResources(
                module.folder(),
                module.templates(),
                notifications,
                configuration,
                module.definitions(),
                node,
                late,
                problems);
    }

    Declarations declare(Function<Secret, String> reveal) {
        @Nullable LateFields late = hasLateFacts() ? new LateFields(module, configuration, node, facts, reveal) : null;
        Variables variables =
                late != null ? late.atStart() : module.definitions().variables(configuration, node, facts, reveal);
        if (variables.confidential()) { // the plain text can take a branch that no stand-in takes
            problems.addAll(module.definitions().secretsInFacts(configuration, node, reveal));
        }

        List<DeclaredResource> resources = new ArrayList<>();
        Optional<UserData> data = UserData.of(module.folder(), configuration);
        Set<String> skipped = skippedHandlers(variables);
        YamlResources items = items(late, skipped);
        module.yaml()
                .items()
                .forEach(item -> items.declare(
                        item,
                        Rounds.Round.outermost(variables),
                        YamlResources.Inherited.NOTHING.about(data),
                        resources));

        Map<String, Operation> handlers = new LinkedHashMap<>();
        Map<String, Map<String, Object>> fields = new HashMap<>();
        Map<String, Boolean> rollsBack = new HashMap<>();
        module.yaml().handlers().forEach((name, definition) -> {
            if (skipped.contains(name)) {
                return;
            }
            Consumer<Variables> declare = values -> handler(
                            name,
                            definition,
                            values.knowing(definition.condition().guarded()),
                            late == null ? facts : late.latest(),
                            fields)
                    .ifPresent(operation -> handlers.put(name, operation));
            if (late == null) {
                declare.accept(variables);
            } else {
                late.handler(name, definition.command().place(), declare);
            }
            Optional.ofNullable(definition.rollBack()).ifPresent(stated -> rollsBack.put(name, stated));
        });
        throwProblems(data);
        return new Declarations(
                        resources,
                        handlers,
                        rollsBack,
                        fields,
                        late == null ? List.of() : late.items(),
                        module.yaml()
                                .timing()
                                .in(
                                        configuration.entries().get(RoleDefaults.PLAY) instanceof Scalar play
                                                ? play.text()
                                                : ""),
                        variables.joinedLines())
                .withPrepared(resource -> resource.configured(configuration));
    }

    /** The handlers whose condition is false. */
    private Set<String> skippedHandlers(Variables variables) {
        Rounds rounds = new Rounds(configuration, module.definitions(), problems);
        return module.yaml().handlers().entrySet().stream()
                .filter(one -> rounds.of(one.getValue().condition(), Rounds.Round.outermost(variables))
                        .isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Optional<Operation> handler(
            String name,
            ModuleYaml.Handler definition,
            Variables variables,
            Map<String, @Nullable Object> values,
            Map<String, Map<String, Object>> fields) {
        Function<ModuleYaml.Handler, Optional<Operation>> build = known -> YamlHandlers.operation(
                name,
                known,
                variables,
                other -> module.definitions()
                        .variables(configuration, node, values, other)
                        .knowing(definition.condition().guarded()),
                fields,
                problems);
        return node.host() instanceof OfflineHost offline
                ? new OfflineItems(offline).handler(name, definition, variables, fields, build)
                : build.apply(definition);
    }

    private void throwProblems(Optional<UserData> data) {
        if (module.isReady() && problems.isEmpty()) {
            return; // its names are tested, and the search would compile templates that the run does not use
        }
        List<Problem> all = module.unknownNames(configuration);
        boolean unknown = !all.isEmpty();
        problems.list().stream()
                // rendering reports an unknown name again
                .filter(problem -> !unknown || problem.code() != ProblemCode.MODULE_TEMPLATE)
                .forEach(problem -> all.add(data.map(own -> own.moved(problem)).orElse(problem)));
        if (!all.isEmpty()) {
            throw new SuilException(YamlModule.ofNode(all, node));
        }
    }
}
