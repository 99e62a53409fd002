package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.FieldConflict;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** How two declarations of one user combine. */
final class UserDeclarations {

    private UserDeclarations() {}

    static Optional<String> contradiction(UserResource earlier, UserResource later) {
        List<Optional<String>> fields = new ArrayList<>();
        fields.add(FieldConflict.of("uid", earlier.uid(), later.uid()));
        fields.add(FieldConflict.of("group", earlier.group(), later.group()));
        fields.add(FieldConflict.of("comment", earlier.comment(), later.comment()));
        fields.add(FieldConflict.of("home", earlier.home(), later.home()));
        fields.add(FieldConflict.of("shell", earlier.shell(), later.shell()));
        fields.add(FieldConflict.of("password", earlier.password(), later.password()));
        fields.add(FieldConflict.of("password_lock", locked(earlier), locked(later)));
        earlier.expiry()
                .days()
                .forEach((field, days) -> fields.add(FieldConflict.of(
                        field.key(), days, later.expiry().days().get(field))));
        if (earlier.exact() && later.exact()) {
            fields.add(FieldConflict.of("groups", earlier.groups(), later.groups()));
        }
        if (earlier.password() != null && later.create().password() != null
                || later.password() != null && earlier.create().password() != null) {
            fields.add(Optional.of("password"));
        }
        Bytes initial = later.create().password();
        return FieldConflict.all(fields)
                .or(() -> initial == null || initial.equals(earlier.create().password())
                        ? Optional.empty()
                        : Optional.of(Messages.text("Combination.onlyInFirst", "initial_password")));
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

    /** The user stays in a group whose own item lists it. */
    static UserResource sparing(UserResource user, String group) {
        return beside(
                user,
                new UserResource(user.name(), null, null, Set.of(group), false, null, null, null, null, user.create()));
    }

    private static @Nullable Boolean locked(UserResource user) {
        Bytes password = user.password();
        if (password == null) {
            return user.expiry().locked();
        }
        return password.toArray()[0] == '!';
    }
}
