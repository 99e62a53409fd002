package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** How two declarations of one user combine. */
final class UserDeclarations {

    private UserDeclarations() {}

    /** Names the fields, but not their values, which may be secrets. */
    static Optional<String> contradiction(UserResource earlier, UserResource later) {
        Set<String> fields = new TreeSet<>();
        compare(fields, "uid", earlier.uid(), later.uid());
        compare(fields, "group", earlier.group(), later.group());
        compare(fields, "comment", earlier.comment(), later.comment());
        compare(fields, "home", earlier.home(), later.home());
        compare(fields, "shell", earlier.shell(), later.shell());
        compare(fields, "password", earlier.password(), later.password());
        compare(fields, "password_lock", locked(earlier), locked(later));
        earlier.expiry()
                .days()
                .forEach((field, days) ->
                        compare(fields, field.key(), days, later.expiry().days().get(field)));
        if (earlier.exact() && later.exact()) {
            compare(fields, "groups", earlier.groups(), later.groups());
        }
        if (earlier.password() != null && later.create().password() != null
                || later.password() != null && earlier.create().password() != null) {
            fields.add("password");
        }
        Bytes initial = later.create().password();
        if (!fields.isEmpty()) {
            return Optional.of(Messages.text("Combination.differentFields", String.join(", ", fields)));
        }
        return initial == null || initial.equals(earlier.create().password())
                ? Optional.empty()
                : Optional.of(Messages.text("Combination.onlyInFirst", "initial_password"));
    }

    /** Either of the two may create the user, so both get the fields that matter only then. */
    static UserResource beside(UserResource user, UserResource other) {
        Set<String> spared = new TreeSet<>(user.spared());
        if (user.exact()) {
            spared.addAll(other.groups());
            spared.removeAll(user.groups());
        }
        return new UserResource(
                user.name(),
                user.uid() != null ? user.uid() : other.uid(),
                user.group(),
                user.groups(),
                user.exact(),
                user.comment(),
                user.home() != null ? user.home() : other.home(),
                user.shell(),
                user.password(),
                new UserResource.Create(
                        user.create().home() && other.create().home(),
                        user.create().system() || other.create().system(),
                        user.create().password()),
                user.expiry(),
                spared);
    }

    private static @Nullable Boolean locked(UserResource user) {
        Bytes password = user.password();
        if (password == null) {
            return user.expiry().locked();
        }
        return password.toArray()[0] == '!';
    }

    private static void compare(Set<String> fields, String field, @Nullable Object one, @Nullable Object other) {
        if (one != null && other != null && !one.equals(other)) {
            fields.add(field);
        }
    }
}
