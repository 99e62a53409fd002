package dev.suil.resource;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import java.util.Optional;

/** The owner, group and mode for {@link HostFiles}. What is empty stays as it is. */
public record Permissions(Optional<String> owner, Optional<String> group, Optional<Mode> mode) {

    /** Changes nothing. A new path gets the defaults of the built-in types. */
    public static final Permissions UNCHANGED = new Permissions(Optional.empty(), Optional.empty(), Optional.empty());

    public Permissions {
        owner = owner.map(name -> Check.account("user", name));
        group = group.map(name -> Check.account("group", name));
    }

    /** For example, {@code Permissions.of("root", "adm", "0640")}. */
    public static Permissions of(String owner, String group, String mode) {
        Optional<Mode> parsed = Mode.parse(mode);
        if (parsed.isEmpty()) {
            throw new ResourceType.BadResource(Messages.text("Permissions.invalidMode", mode));
        }
        return new Permissions(Optional.of(owner), Optional.of(group), parsed);
    }

    Attributes attributes() {
        return new Attributes(
                owner.orElse(null), group.orElse(null), mode.map(Mode::text).orElse(null));
    }
}
