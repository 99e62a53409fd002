package dev.suil.internal.types.account;

import dev.suil.internal.types.facts.Ident;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A user of the node. A null value is not known: the user does not exist, or is only predicted.
 *
 * @param exists if false, the other values have no meaning
 * @param group the primary group
 * @param groups the groups that list the user as a member, by name; the primary one need not
 * @param passwordDigest the SHA-256, in hex, of the password field in {@code /etc/shadow}; null if it was not requested
 * @param directory true if the user comes from a directory service, and is not in {@code /etc/passwd}
 */
public record UserAccount(
        boolean exists,
        @Nullable Long uid,
        @Nullable Ident group,
        Set<String> groups,
        @Nullable String comment,
        @Nullable String home,
        @Nullable String shell,
        @Nullable String passwordDigest,
        boolean directory) {

    /** No such user. */
    public static final UserAccount ABSENT = new UserAccount(false, null, null, Set.of(), null, null, null, null);

    public UserAccount {
        groups = Collections.unmodifiableSet(new TreeSet<>(groups));
    }

    /** A local user. */
    public UserAccount(
            boolean exists,
            @Nullable Long uid,
            @Nullable Ident group,
            Set<String> groups,
            @Nullable String comment,
            @Nullable String home,
            @Nullable String shell,
            @Nullable String passwordDigest) {
        this(exists, uid, group, groups, comment, home, shell, passwordDigest, false);
    }

    UserAccount withGroup(String other) {
        Set<String> all = new TreeSet<>(groups);
        all.add(other);
        return new UserAccount(exists, uid, group, all, comment, home, shell, passwordDigest, directory);
    }

    UserAccount withoutGroup(String other) {
        Set<String> rest = new TreeSet<>(groups);
        rest.remove(other);
        return new UserAccount(exists, uid, group, rest, comment, home, shell, passwordDigest, directory);
    }

    UserAccount withPassword(String digest) {
        return new UserAccount(exists, uid, group, groups, comment, home, shell, digest, directory);
    }

    /** Does not show the password's digest. */
    @Override
    public String toString() {
        return exists ? "user " + uid : "no user";
    }
}
