package dev.suil.internal.types.contract;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A resource whose operations run as a user other than root. The commands that check the node for it run as this user
 * too. Operations that set their own user keep it.
 */
public record RunAs(Resource resource, String user)
        implements Decorator, Forecastable, KeepsInUse, UnreadableFields.Source {

    @Override
    public ResourceId id() {
        return resource.id();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return resource.reads().stream().map(this::asked).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(resource.needs());
        needs.add(Needs.user(user));
        return needs;
    }

    @Override
    public Set<String> uses() {
        Set<String> uses = new HashSet<>(KeepsInUse.usesOf(resource));
        uses.add("user " + user);
        return uses;
    }

    /** The fact to read instead of {@code fact}, which the resource asks for. */
    private Fact<?, ?> asked(Fact<?, ?> fact) {
        return fact.key() instanceof CommandCheck.Succeeds root && root.user() == null
                ? new Fact<>(
                        CommandChecks.INSTANCE,
                        new CommandCheck.Succeeds(root.command(), user, root.folder(), root.environment()))
                : fact;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Map<Fact<?, ?>, Object> answers = new HashMap<>();
        for (Fact<?, ?> fact : resource.reads()) {
            Fact<?, ?> asked = asked(fact);
            if (!asked.equals(fact)) {
                answers.put(fact, facts.get(asked));
            }
        }
        Work plan = BuiltInResource.workOf(resource, answers.isEmpty() ? facts : facts.with(answers), force);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        plan.predicted().forEach((fact, answer) -> predicted.put(asked(fact), answer));
        List<Operation> operations = plan.operations().stream()
                .map(operation ->
                        operation.user() == null && !Effect.in(operation).contains(new Effect.AsRoot())
                                ? operation.as(user)
                                : operation)
                .toList();
        return new Work(plan.changes(), operations, predicted, plan.unforeseen(), plan.risks());
    }

    @Override
    public Resource around(Resource other) {
        return new RunAs(other, user);
    }

    @Override
    public Resource creatingWith(Attributes later) {
        // The user could not give the file away.
        if (later.owner() == null && later.group() == null) {
            return new RunAs(AdaptsToOthers.creatingWith(resource, later), user);
        }
        return later.hidesFile() && !id().type().equals("directory") ? creatingWith(later.withoutAccounts()) : this;
    }

    /** The user of a command is a part of what it does. */
    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return UnreadableFields.of(resource)
                .map(own -> own.with("as", id().type().equals("command") ? user : null));
    }

    @Override
    public Map<Fact<?, ?>, Boolean> conditions() {
        Map<Fact<?, ?>, Boolean> conditions = new HashMap<>();
        Forecastable.conditionsOf(resource).forEach((fact, answer) -> conditions.put(asked(fact), answer));
        return conditions;
    }
}
