package dev.suil.internal.module.declared;

import dev.suil.data.Origin;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Inert;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An item or a handler that prints a fact which was null when the host was read. After an earlier change, the apply reads
 * the fact again at the item's turn.
 *
 * @param number identifies it when its module is declared again with the new value
 * @param ids its resources, or the {@link #id} of a handler
 * @param facts those that are null in this declaration
 * @param problems why the item cannot be built with null. Its resources are then {@link Unbuilt}
 * @param source a digest of the code and the data that say what becomes of the value
 * @param preview the resources of its module, with an unknown in place of the value
 */
public record LateItem(
        int number,
        List<ResourceId> ids,
        @Nullable Origin place,
        List<NullFact> facts,
        List<Problem> problems,
        String source,
        Supplier<List<DeclaredResource>> preview) {

    /**
     * @param errors asks for the error output of its command; null if there is none to show
     * @param expectsNull whether the item has an answer for null, such as a {@code default}
     * @param inName whether it is a part of the item's name, which cannot change during an apply
     */
    public record NullFact(
            String name,
            Fact<?, ?> question,
            @Nullable Fact<Command, CommandOutput.Output> errors,
            boolean required,
            boolean secret,
            boolean expectsNull,
            boolean inName) {

        /** Whether the item fails without a value. */
        private boolean isNeeded() {
            return required || !expectsNull;
        }

        private String message(ResourceId item, Facts host) {
            @Nullable
            String said = errors != null && host.has(errors) ? host.get(errors).text() : null;
            return Messages.text(
                            "LateItem.isNull",
                            item,
                            name,
                            said == null || said.isBlank()
                                    ? ""
                                    : ": " + said.strip().replace('\n', ' '))
                    + (inName ? Messages.text("LateItem.inName") : "");
        }
    }

    /** Holds the place of a resource until its fields are known. */
    public record Unbuilt(ResourceId id) implements Inert {

        @Override
        public Footprint footprint() {
            return BuiltInResource.using(id.name()).and(Claim.of(id).removed(Removal.NONE));
        }
    }

    public static ResourceId id(String handler) {
        return new ResourceId("handler", handler);
    }

    /** Whether the plan has left {@code resource} to its turn. */
    public static boolean waits(PlannedResource resource) {
        return resource.undecided() && resource.operations().isEmpty() && resource.with() == null;
    }

    public boolean hasSecret() {
        return facts.stream().anyMatch(NullFact::secret);
    }

    /** Whether a new value can still reach it. */
    public boolean canWait() {
        return facts.stream().anyMatch(fact -> !fact.inName)
                && facts.stream().noneMatch(fact -> fact.inName && fact.isNeeded());
    }

    /** What a plan shows in place of the changes of {@code resource}: its facts, and what is known of its fields. */
    public List<StepChange> changes(DeclaredResource resource) {
        Stream<StepChange> waiting = facts.stream()
                .filter(fact -> !fact.inName)
                .map(NullFact::name)
                .distinct()
                .map(name -> StepChange.of("facts." + name, null, Message.of("LateItem.known")));
        ResourceId id = resource.resource().id();
        Stream<StepChange> fields = preview.get().stream()
                .filter(one -> Objects.equals(one.place(), resource.place())
                        && (one.resource().id().name() + " ").startsWith(id.name() + " "))
                .limit(1)
                .flatMap(one -> new TreeMap<>(one.fields()).entrySet().stream())
                .filter(field ->
                        !field.getValue().equals(id.name()) && !field.getKey().matches("template|source"))
                .map(field -> StepChange.of(change(field.getKey(), field.getValue()))
                        .withSecret(field.getKey().matches(".*password|secrets|stdin|environment")));
        return Stream.concat(waiting, fields).toList();
    }

    private static Change change(String field, Object value) {
        return value instanceof Bytes || field.equals("content")
                ? WholeContent.of(field, null, value instanceof Bytes bytes ? bytes : Bytes.of(value.toString()))
                : new Change.Attribute(field, null, value.toString());
    }

    /** Returns a copy whose facts all have values. */
    public LateItem answered() {
        return new LateItem(number, ids, place, List.of(), List.of(), source, preview);
    }

    /** What {@link #failures} asks the host. */
    public Set<Fact<?, ?>> reasons() {
        return facts.stream()
                .filter(this::fails)
                .flatMap(fact -> Stream.ofNullable(fact.errors))
                .collect(Collectors.toSet());
    }

    /** Why it cannot be applied as it is. */
    public List<Problem> failures(Facts host) {
        return Stream.concat(
                        facts.stream()
                                .filter(this::fails)
                                .map(fact -> ItemProblem.at(place, fact.message(ids.get(0), host))
                                        .withHint(Messages.text("LateItem.requiredHint")))
                                .distinct(),
                        problems.stream())
                .toList();
    }

    private boolean fails(NullFact fact) {
        return fact.isNeeded() || !problems.isEmpty();
    }
}
