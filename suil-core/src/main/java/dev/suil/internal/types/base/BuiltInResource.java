package dev.suil.internal.types.base;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Plan;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A resource of suil itself. It must state its footprint, from which {@link #fills} and {@link #edits} follow. */
public interface BuiltInResource extends Resource {

    @Override
    Footprint footprint();

    /** Like {@link #plan}, which is a view of it. */
    Work work(Facts facts, boolean force);

    @Override
    default Plan plan(Facts facts, boolean force) {
        return PathFacts.forgettingBelow(this, work(facts, force), facts).view();
    }

    static Work workOf(Resource resource, Facts facts, boolean force) {
        return resource instanceof BuiltInResource own
                ? own.work(facts, force)
                : new CustomFiles(resource, facts).work(force);
    }

    /** Returns a copy with stricter defaults, such as the mode of a new file. Used if it has a secret. */
    default Resource confidential() {
        return this;
    }

    default StepRole role() {
        return StepRole.OTHER;
    }

    /** Whether a step with these changes creates its object. */
    default boolean isCreatedBy(List<StepChange> changes) {
        return !changes.isEmpty() && changes.get(0).aspect() == StepChange.Aspect.CREATION;
    }

    /** Whether a step with these changes runs the handlers that its item notifies. */
    default boolean runsHandlers(List<StepChange> changes) {
        return true;
    }

    /** Adds what only the type knows about one of the {@code changes} of its step. */
    default ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual;
    }

    /** The access that {@code work} gives and ends on a host with these facts. */
    default List<AccessChange> access(Facts facts, Work work) {
        return PredictedAccess.of(facts, work);
    }

    /** The access that it ends or changes on a host that has what it looks for. A diff asks this, because it has no host. */
    default List<AccessChange> accessIfFound() {
        return List.of();
    }

    /** All that it decides about. A diff takes anything else for left to the host. */
    default Set<Object> decisions() {
        Set<Object> all = new HashSet<>(reads());
        all.addAll(clears(this) ? risks() : List.of());
        footprint().claims().stream()
                .filter(claim -> claim.removal().equals(Removal.CLEARED))
                .forEach(claim -> all.add(claim.toString()));
        for (PathAttributes set : pathAttributes()) {
            Stream.of(
                            set.attributes().owner(),
                            set.attributes().group(),
                            set.attributes().mode())
                    .filter(Objects::nonNull)
                    .forEach(value -> all.add(List.of(set.path(), value, set.deep())));
        }
        return all;
    }

    /** Returns a copy that plans the same changes without checking them. The script of a check can be long. */
    default Resource unvalidated() {
        return this;
    }

    /** A declaration for each of its objects, if it has a list of them. */
    default List<DeclaredResource> singles(DeclaredResource declared) {
        return List.of(declared);
    }

    /** Whether it makes sure that something is absent. */
    static boolean clears(Resource resource) {
        return resource.footprint().claims().stream()
                .anyMatch(claim -> claim.removal().equals(Removal.CLEARED));
    }

    static Set<Object> decisionsOf(Resource resource) {
        return innermost(resource) instanceof BuiltInResource own ? own.decisions() : Set.of();
    }

    /** The objects that it needs and does not make, as a diff assumes them. */
    default Map<Fact<?, ?>, Object> presupposed() {
        return Map.of();
    }

    /** Like {@link #declaredRisks}, which is a view of them. */
    default List<Message> risks() {
        return List.of();
    }

    @Override
    default List<String> declaredRisks() {
        return risks().stream().map(Message::toString).toList();
    }

    static List<Message> risksOf(Resource resource) {
        return resource instanceof BuiltInResource own
                ? own.risks()
                : resource.declaredRisks().stream().map(Message::from).toList();
    }

    /** What keeps it from being in force, although suil has done its part. Every run shows these. */
    default List<String> warnings(Facts facts) {
        return List.of();
    }

    /** The folder that has other content after a step with these changes. A forced step has none. */
    default Optional<Replaced> replaced(List<StepChange> changes) {
        return Optional.empty();
    }

    /** The target of each link that it makes. */
    default Map<String, String> links() {
        return Map.of();
    }

    /** Its fields that no reading of the host can judge. */
    default Optional<UnreadableFields> unreadableFields() {
        return Optional.empty();
    }

    /** Returns a copy that gives a new path the attributes that later declarations will set. */
    default Resource creatingWith(Attributes later) {
        return this;
    }

    static Resource creatingWith(Resource resource, Attributes later) {
        return resource instanceof BuiltInResource own ? own.creatingWith(later) : resource;
    }

    /** The questions that decide whether it has anything to do, each with the answer that says so. */
    default Map<Fact<?, ?>, Boolean> conditions() {
        return Map.of();
    }

    static Map<Fact<?, ?>, Boolean> conditionsOf(Resource resource) {
        return resource instanceof BuiltInResource own ? own.conditions() : Map.of();
    }

    /**
     * What it needs in order to go on working, so that pruning keeps it: {@code unit NAME}, {@code program NAME}, or
     * {@code user NAME} for the account in whose name it runs.
     */
    default Set<String> uses() {
        return Set.of();
    }

    static Set<String> usesOf(Resource resource) {
        return resource instanceof BuiltInResource own ? own.uses() : Set.of();
    }

    /** The fields whose default is a value in its own right, which another declaration cannot replace. */
    default Map<String, Object> statedByOmission() {
        return Map.of();
    }

    /** The owners, groups and modes that it sets. */
    default List<PathAttributes> pathAttributes() {
        return List.of();
    }

    /** Returns a copy that skips what the declarations {@code below} it set. Their paths start with its own. */
    default Resource skipping(List<PathAttributes> below) {
        return this;
    }

    static Resource skipping(Resource resource, List<PathAttributes> below) {
        return resource instanceof BuiltInResource own ? own.skipping(below) : resource;
    }

    /**
     * Returns a copy that leaves the paths of other resources alone in its folders of {@link Claim#entriesOf}.
     *
     * @param paths from all of the node's modules; each starts with the folder's name in the claim
     */
    default Resource sparing(Set<String> paths) {
        return this;
    }

    static Resource sparing(Resource resource, Set<String> paths) {
        return resource instanceof BuiltInResource own ? own.sparing(paths) : resource;
    }

    /**
     * Returns it adapted to the node's other resources. That may change its plan, but not {@link #reads}.
     *
     * @param asked the facts that the resources of all modules read, also of those that the run does not apply
     */
    default Resource among(Set<Fact<?, ?>> asked) {
        return this;
    }

    static Resource among(Resource resource, Set<Fact<?, ?>> asked) {
        return resource instanceof BuiltInResource own ? own.among(asked) : resource;
    }

    /** The resource whose work it does, if it only adapts another one; otherwise itself. */
    default Resource adapted() {
        return this;
    }

    /** Returns a copy in which {@code change} has replaced the {@link #adapted} resource. */
    default Resource adapting(UnaryOperator<Resource> change) {
        return change.apply(this);
    }

    static Resource adapting(Resource resource, UnaryOperator<Resource> change) {
        return resource instanceof BuiltInResource own ? own.adapting(change) : change.apply(resource);
    }

    /** Returns {@code resource} without the resources that only adapt it. */
    static Resource innermost(Resource resource) {
        return resource instanceof BuiltInResource own ? own.adapted() : resource;
    }

    @Override
    default Set<String> fills() {
        return paths(Claim::isWhole);
    }

    @Override
    default Set<String> edits() {
        return paths(Claim::isPart);
    }

    /** Uses the path in {@code text}, a value that was not checked; no claim if it is not a plain absolute path. */
    static Footprint using(String text) {
        try {
            return Footprint.of(Claim.uses(Check.path(text)));
        } catch (ResourceType.BadResource e) {
            return Footprint.NONE;
        }
    }

    private Set<String> paths(Predicate<Claim> share) {
        return footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) && share.test(claim))
                .map(Claim::name)
                .filter(path -> path.startsWith("/"))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Like {@link #warnings}, but asked of the rendering with the decrypted secrets. They must not show any value. */
    default List<String> warningsOfSecrets() {
        return List.of();
    }

    /**
     * Its public fields. Override this if it can be one of several resources of an item, or if Java code can create it.
     *
     * @param item the fields of the built-in item that declared it; empty if there is none
     */
    default Map<String, Object> fields(Map<String, Object> item) {
        return item;
    }

    /** Whether its {@link #declaredRisks} hold at every run, so that an edit of another field adds no risk. */
    default boolean hasStandingRisks() {
        return false;
    }
}
