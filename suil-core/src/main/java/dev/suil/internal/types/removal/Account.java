package dev.suil.internal.types.removal;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Optional;

/** A user of the host or of a database. Pruning closes only one that suil created. */
public interface Account extends Grant {

    /** Marks an account that pruning has closed. Hosts store this, so it must not change. */
    String CLOSED = "closed";

    @Override
    default boolean isAdoptable(Facts facts) {
        return false;
    }

    /** The fact that a resource reads if it needs the account; empty if {@link #endedBy} cannot conflict with such a need. */
    default Optional<Fact<?, ?>> need() {
        return Optional.empty();
    }

    /** The ways in which it can be used, such as {@code a password}. */
    List<String> logins(Facts facts);
}
