package dev.suil.plan;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.Origin;
import dev.suil.resource.Access;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a plan does to one resource, or a handler that it runs. Plans, events, records and diffs all have this one form,
 * and it never has a secret or an unencrypted password. Only suil implements this interface. Later versions may add
 * methods and constants.
 */
public interface Step {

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

    /** One thing that differs, such as the mode or the content of a file. */
    interface Detail {
        /** Its name, such as {@code mode} or {@code content}. */
        String what();

        /** The old value; empty if there is none, if it is secret, or if there is a {@link #diff}. */
        Optional<String> from();

        /** The new value; empty in the same cases as {@link #from}. */
        Optional<String> to();

        /** A unified diff without its two header lines; empty for a single value, and for a secret. */
        Optional<String> diff();

        /** Whether a secret is involved, so that neither value is shown. */
        boolean secret();
    }

    /** The module that declares the resource; for a leftover, the one that did. Empty for suil's own work. */
    String module();

    /** Such as {@code file /etc/motd}. The type of a handler is {@code handler}, and that of a removal {@code leftover}. */
    ResourceId id();

    /** The title of the item in its module. */
    Optional<String> title();

    /** Where the module declares the resource. */
    Optional<Origin> place();

    Kind kind();

    /** Whether only the host or an earlier step can tell if this step is needed. */
    boolean undecided();

    /** What differs; empty for a handler, and for a step that only runs because of {@code --force}. */
    List<Detail> changes();

    /** What runs on the host, in a few words for each operation. A record and a diff do not have them. */
    List<String> operations();

    /** The access that begins, such as a key of an account or an open port. */
    List<Access> accessGiven();

    /** The access that ends. */
    List<Access> accessEnded();

    /** The access that goes on with another password, expiry or list. */
    List<Access> accessChanged();

    /** What cannot be taken back, or stops working. */
    List<String> risks();

    /** What an apply has made of the step. In a plan it is empty, except for a handler that is known not to be needed. */
    Optional<Outcome> outcome();

    /** The step in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();
}
