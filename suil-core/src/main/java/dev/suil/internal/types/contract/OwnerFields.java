package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import java.util.Optional;

/** The fields of types that have an owner and a group. */
public record OwnerFields(
        @Description("The owner, by name or number. Default: unchanged; root for a new one.")
        Optional<String> owner,

        @Description("The group, by name or number. Default: as for `owner`.")
        Optional<String> group) {

    public OwnerFields {
        owner.ifPresent(name -> Check.account(Messages.text("Check.user"), name));
        group.ifPresent(name -> Check.account(Messages.text("Check.group"), name));
    }

    public Attributes attributes(Optional<Mode> mode) {
        return new Attributes(
                owner.orElse(null), group.orElse(null), mode.map(Mode::text).orElse(null));
    }
}
