package dev.suil.internal.types.contract;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Plan;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A resource of suil itself. It must state its footprint, from which {@link #fills} and {@link #edits} follow. Each further
 * ability is an optional interface that extends this one, such as {@link ExplainsSteps} or {@link Warns}.
 */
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

    /** Whether it makes sure that something is absent. */
    static boolean clears(Resource resource) {
        return resource.footprint().claims().stream()
                .anyMatch(claim -> claim.removal().equals(Removal.CLEARED));
    }

    /** The fields whose default is a value in its own right, which another declaration cannot replace. */
    default Map<String, Object> statedByOmission() {
        return Map.of();
    }

    /** Returns {@code resource} without the resources that only adapt it. */
    static Resource innermost(Resource resource) {
        return resource instanceof Wrapper own ? own.adapted() : resource;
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

    /**
     * Its public fields. Override this if it can be one of several resources of an item, or if Java code can create it.
     *
     * @param item the fields of the built-in item that declared it; empty if there is none
     */
    default Map<String, Object> fields(Map<String, Object> item) {
        return item;
    }
}
