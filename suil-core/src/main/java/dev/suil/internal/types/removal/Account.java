package dev.suil.internal.types.removal;

import dev.suil.resource.Facts;
import java.util.List;

/** A user of the host or of a database. Pruning closes only one that suil created. */
public interface Account extends Grant {

    /** Marks an account that pruning has closed. Hosts store this, so it must not change. */
    String CLOSED = "closed";

    @Override
    default boolean isAdoptable(Facts facts) {
        return false;
    }

    /** The ways in which it can be used, such as {@code a password}. */
    List<String> logins(Facts facts);
}
