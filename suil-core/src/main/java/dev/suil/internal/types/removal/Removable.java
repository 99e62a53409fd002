package dev.suil.internal.types.removal;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One object on a host, as pruning sees it. It is built from the arguments of a {@code Removal} alone. The host stores
 * those arguments and the notes, so their meaning must never change, and they must hold no secret.
 */
public interface Removable {

    /** The facts of {@link #note}. If its resource reads them too, they cost nothing. */
    Set<Fact<?, ?>> reads();

    /**
     * Describes the part of the object that suil decides; empty if the object does not exist. The host remembers the note
     * from before suil's first change. An object with that note again needs no pruning.
     *
     * @throws dev.suil.internal.support.problem.PlanException if the facts do not tell, as when a server is stopped
     */
    Optional<String> note(Facts facts);

    /** What the host is to remember of an object without a {@link #note}, just before suil creates it. */
    default String absence(Facts facts) {
        return "";
    }

    /** The object with what the host remembers from {@link #absence} and {@link #left}. */
    default Removable asLeftover(String absence, String left) {
        return this;
    }

    /**
     * Whether it is a leftover once it has left the data. If not, it stays as it is, and the host forgets it.
     *
     * @param found the {@link #note} from before suil's first change; empty if there was no change, null if suil created it
     */
    default boolean isLeftover(@Nullable String found) {
        return true;
    }

    /** Whether a leftover is still there. It may throw like {@link #note}. */
    default boolean exists(Facts facts) {
        return note(facts).isPresent();
    }

    /**
     * What the host is to remember of the object now that it matches the data, to recognise later edits.
     *
     * @param earlier what it remembers so far; empty at first
     */
    default String left(String earlier, Facts facts) {
        return "";
    }

    /**
     * Whether its resource also accepts what others have put there. {@link #left} is then asked only after a change, and
     * gets no earlier answer if the object was as suil had left it before it.
     */
    default boolean acceptsOthers() {
        return false;
    }

    /** More facts that {@link #prune} needs. They are read only for a leftover. */
    default Set<Fact<?, ?>> readsToPrune() {
        return Set.of();
    }

    /** Whether {@link #readsToPrune} takes so long that a run without pruning does not wait for the verdict. */
    default boolean isCostly() {
        return false;
    }

    /** Why a {@link #isCostly costly} object would stay, as far as {@link #reads} tells. */
    default Optional<String> obstacle(Past past, Facts facts) {
        return Optional.empty();
    }

    /**
     * Plans the removal of an object that exists, and that suil created or changed. After the plan's operations, it must
     * plan nothing.
     *
     * @throws dev.suil.internal.support.problem.PlanException if it cannot be removed. It then stays, with that message as the reason
     */
    Verdict prune(Past past, Facts facts);

    /** The same object as it is before the apply, under a name that no change affects. The facts include {@link #readsToPrune}. */
    default Removable pinned(Facts facts) {
        return this;
    }

    /** What the removal changes, for the undo. */
    Footprint footprint();

    /** Whether it lets a user log in or gives a right. */
    default boolean givesAccess() {
        return false;
    }

    /** Whether it still does. It may throw like {@link #note}. */
    default boolean givesAccess(Facts facts) {
        return givesAccess();
    }

    /** Whether its removal ends access, so that it needs no pruning. The facts include {@link #readsToPrune}. */
    default boolean endsAccess(Facts facts) {
        return givesAccess();
    }

    /**
     * The object of which it is only a field. It is a leftover only while that object is declared, because the object's
     * own removal deals with it.
     */
    default Optional<Claim> fieldOf() {
        return Optional.empty();
    }

    /** The access that ends with the {@code work} of its removal. */
    default List<AccessChange> access(Facts facts, Work work) {
        return PredictedAccess.of(facts, work);
    }

    /** Whether suil can have changed it although its {@link #note} is the one that suil found. */
    default boolean hasUnseenChanges(String note) {
        return false;
    }

    /** Whether it stays listed after pruning even if it is as suil found it, because it gives access or holds data. */
    default boolean staysListed() {
        return givesAccess();
    }

    /** Whether it belongs to an account that only services and jobs use. They need it until the end of the apply. */
    default boolean isOfService() {
        return false;
    }

    /** Whether it is a service or brings one, and so can hold a port or a name. */
    default boolean serves() {
        return false;
    }

    /** The keys of the other objects that go with it. The facts include {@link #readsToPrune}. */
    default Set<String> takesAlong(Facts facts) {
        return Set.of();
    }

    /**
     * What it is on the host, whatever the declaration calls it; empty if only its key says that.
     *
     * @param facts those of {@link #reads}, and of {@link #readsToIdentify} if they were read
     */
    default Optional<String> identity(Facts facts) {
        return Optional.empty();
    }

    /** The {@link #identity identities} that a declaration of it decides: its own, and those of its parts. */
    default Set<String> decides(Facts facts) {
        return identity(facts).map(Set::of).orElse(Set.of());
    }

    /** More facts that {@link #identity} needs. They are read only if something would be removed. */
    default Set<Fact<?, ?>> readsToIdentify() {
        return Set.of();
    }

    /** Whether {@link #goesAfter} can hold for any other. */
    default boolean goesAfterOthers() {
        return false;
    }

    /** Whether it can only go after {@code other} has gone. The facts include {@link #readsToPrune}. */
    default boolean goesAfter(Removable other, Facts facts) {
        return false;
    }

    /** The path, if the object is a whole file, link or folder. It is not pruned while a resource needs that path. */
    default Optional<String> wholePath() {
        return Optional.empty();
    }

    /**
     * The objects that contain it. It is not a leftover if a resource clears one of them, or decides such a path as a
     * whole.
     */
    default List<Claim> inside() {
        return List.of();
    }
}
