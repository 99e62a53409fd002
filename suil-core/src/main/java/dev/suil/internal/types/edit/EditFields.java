package dev.suil.internal.types.edit;

import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileType;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import java.util.Optional;

/** The fields shared by the resource types that manage part of a text file. */
record EditFields(
        @Description("A regular expression. New lines go after the last line that matches. Default: the end,"
                + " or in `sshd_config` above the first `Match`.")
        Optional<String> after,

        @Description("A regular expression. New lines go before the last line that matches, or with `BOF` before"
                + " all lines.")
        Optional<String> before,

        @Description("Create the file if it is missing. Default: no, so a missing file is an error.")
        boolean create,

        @Description(value = FileType.VALIDATE, withAbsent = true)
        Optional<Command> validate) {

    EditFields {
        FileType.checkValidate(validate);
    }

    EditedFile file(String path) {
        return new EditedFile(Check.pathBelowRoot(path), create, validate.orElse(null), false);
    }

    Anchor anchor() {
        return new Anchor(after.orElse(null), before.orElse(null));
    }
}
