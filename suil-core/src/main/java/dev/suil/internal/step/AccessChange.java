package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.resource.Access;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Access that a step gives, ends or changes.
 *
 * @param who the account, or the sender that may use a port; empty if there is none
 * @param what the key, group, rule, port or right; empty for an account
 * @param condition in a diff, what else it depends on; null for nothing
 */
public record AccessChange(
        Effect effect,
        Way way,
        String who,
        String what,
        @Nullable Condition condition) {

    public enum Effect {
        BEGINS,
        ENDS,
        /** It goes on with another password, expiry or list. */
        CHANGES;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public enum Condition {
        /** It happens only in a run that prunes. */
        PRUNING,
        /** Only the host can tell. */
        HOST
    }

    public static AccessChange of(Effect effect, Way way, String who, String what) {
        return new AccessChange(effect, way, who, what, null);
    }

    public static AccessChange of(Effect effect, Access access) {
        return of(effect, ((StatedAccess) access).kind(), access.who(), access.what());
    }

    /** A setting that limits access has another value. */
    public static AccessChange changed(String who, CharSequence setting, CharSequence from, CharSequence to) {
        return of(Effect.CHANGES, Way.RIGHT, who, setting + ": " + from + " -> " + to);
    }

    /** The items that only {@code after} has begin, and those that only {@code before} has end. */
    public static List<AccessChange> between(Way way, String who, Collection<String> before, Collection<String> after) {
        ListChange items = ListChange.between(before, after);
        return Stream.concat(
                        items.added().stream().map(what -> of(Effect.BEGINS, way, who, what)),
                        items.removed().stream().map(what -> of(Effect.ENDS, way, who, what)))
                .toList();
    }

    public AccessChange withWhat(String other) {
        return new AccessChange(effect, way, who, other, condition);
    }

    public AccessChange dependingOn(Condition other) {
        return new AccessChange(effect, way, who, what, other);
    }

    /** Equal for access that begins in one place and ends in another. */
    public List<?> identity() {
        return List.of(way, who, what);
    }
}
