package dev.suil.internal.step;

import dev.suil.resource.Access;
import java.util.Objects;

/** An {@link Access} that a custom type states, or that a step shows. */
public record StatedAccess(Way kind, String who, String what) implements Access {

    public StatedAccess {
        Objects.requireNonNull(who, "who");
        Objects.requireNonNull(what, "what");
    }

    @Override
    public String way() {
        return kind.toString();
    }

    @Override
    public String toString() {
        return (kind + " " + who + " " + what).strip();
    }
}
