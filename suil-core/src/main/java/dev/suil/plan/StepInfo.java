package dev.suil.plan;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.resource.Access;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a step does, as data. Only suil implements this interface, and later versions may add methods and constants.
 */
public interface StepInfo {

    enum Kind {
        CREATE,
        CHANGE,
        REMOVE,
        /** A command, a check or a handler runs. */
        RUN,
        /** Only the declaration changes, and the host stays as it is. */
        NONE;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Certainty {
        /** It happens, unless the apply fails or the host changes first. */
        CERTAIN,
        /** Only the host or an earlier step can tell. */
        UNDECIDED,
        /** The item is right now. It is read again after an earlier step, and changed only if that has made it wrong. */
        RECHECKED;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Outcome {
        DONE,
        FAILED,
        /** It ran, and a rollback or the undo has restored the old state. */
        TAKEN_BACK,
        /** The apply stopped before it. */
        NOT_REACHED,
        /** The host was right when its turn came. */
        NOT_NEEDED,
        /** No answer came, or the host undoes the apply by itself. */
        UNKNOWN;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Effect {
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

    /** Access that a step gives, ends or changes. */
    interface AccessInfo {
        Effect effect();

        Access.Way way();

        /** The account, or the sender that may use a port; empty if there is none. */
        String who();

        /** The key, group, rule, port or right; empty for an account. */
        String what();
    }

    /** The module that declares it; for a leftover, the one that did. Empty for suil's own work. */
    String module();

    /** As in the other events and in records, such as {@code file /etc/motd} or {@code handler reload nginx}. */
    String resource();

    Kind kind();

    Certainty certainty();

    List<? extends AccessInfo> access();

    /** What it does that cannot be taken back, or what stops working. */
    List<String> risks();

    /** What became of it, from the journal of the apply. In a plan it is null, except for a handler that is known not to be needed. */
    @Nullable
    Outcome outcome();
}
