package dev.suil.resource;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The desired state of one part of a node, such as a file or a service. A dry run, an apply and the check afterwards
 * all use this declaration, so they cannot disagree.
 *
 * <p>Implementations must be records. suil creates each resource twice, once with secrets and once with their digests,
 * and compares the two with {@code equals} to find out if the resource contains a secret.
 */
public interface Resource {

    ResourceId id();

    /** The facts that {@link #plan} needs. They must not depend on secrets. */
    Set<Fact<?, ?>> reads();

    /**
     * Compares the node with the resource, and returns the differences and the operations that remove them. Must have
     * no side effects. Returns {@link Plan#nothing} if nothing differs and {@code force} is not set.
     *
     * @param facts at least {@link #reads}, with the predicted effects of earlier operations
     * @param force whether to return all operations as if the state of the node were unknown
     * @throws ResourceType.BadResource if the state of the node prevents the change. A dry run reports it too
     */
    Plan plan(Facts facts, boolean force);

    /**
     * The prerequisites for the operations that {@link #plan} returns. They are checked only if there are operations,
     * but their facts are always read along with {@link #reads}, so they must be cheap to read.
     */
    default List<Need> needs() {
        return List.of();
    }

    /**
     * Everything that the resource has on the node. It must not depend on secrets. By default it consists of
     * {@link #fills} and {@link #edits}; if both are empty, changes to the resource cannot be undone.
     */
    default Footprint footprint() {
        return Footprint.implied(this);
    }

    /** A short form of {@link #footprint}: the paths whose state or whole content this resource controls. */
    default Set<String> fills() {
        return Set.of();
    }

    /** A short form of {@link #footprint}: the files that this resource only partly controls. */
    default Set<String> edits() {
        return Set.of();
    }

    /**
     * Says why this resource and one that is declared before it cannot both hold, such as {@code they differ in shell}.
     * suil asks this for resources that have the same id or claim the same object, and then refuses both.
     *
     * @param earlier of any type. Both resources have digests in place of secrets
     */
    default Optional<String> contradiction(Resource earlier) {
        return Optional.empty();
    }

    /**
     * Returns this resource, with the same id, adapted so that it does not undo {@code other}. suil calls this on both
     * resources if they have no {@link #contradiction}, maybe more than once. Each is still applied at its own place.
     *
     * @param other of any type. It has digests in place of secrets, so copy no value that may be a secret
     * @return empty if the type does not combine with {@code other}. Different resources with one id are then an error
     */
    default Optional<Resource> beside(Resource other) {
        return Optional.empty();
    }

    /** The facts about objects that this resource removes. It is an error if the {@link #needs} of another read one. */
    default Set<Fact<?, ?>> removes() {
        return Set.of();
    }

    /**
     * What a change of this resource destroys or cannot take back, as far as its declaration tells. {@code suil diff}
     * shows these, and so does a plan that changes the resource. Use {@link Plan#withRisk} for a risk that depends on facts.
     */
    default List<String> declaredRisks() {
        return List.of();
    }

    /**
     * The access that this resource gives; if its field {@code absent} is set, the access that it ends. Reports show
     * it when the resource is created or removed. {@code suil diff} also compares it between two revisions.
     */
    default List<Access> access() {
        return List.of();
    }

    /** Handlers to run after this resource changes, in addition to those that its declaration names. */
    default List<String> notifies() {
        return List.of();
    }
}
