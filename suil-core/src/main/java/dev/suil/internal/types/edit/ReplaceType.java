package dev.suil.internal.types.edit;

import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileType;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

@Description("Replaces every match of a regular expression in a text file. The value is the path of the file.")
record ReplaceType(
        String path,

        @Description("A regular expression for the old text, which is within one line.")
        String match,

        @Description("The new text. `\\1` stands for what the first group in parentheses in `match` matches, and so on."
                + " It can be empty, or have several lines.")
        Bytes text,

        @Description("A regular expression. Only text after the first line that matches is replaced. Default: all.")
        Optional<String> after,

        @Description("A regular expression. Only text before the next line that matches is replaced. Default: all.")
        Optional<String> before,

        @Description(FileType.VALIDATE) Optional<Command> validate)
        implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        FileType.checkValidate(validate);
        EditedFile file = new EditedFile(Check.pathBelowRoot(path), false, validate.orElse(null), false);
        String put = new String(text.toArray(), StandardCharsets.UTF_8);
        return List.of(new ReplaceResource(file, new ReplaceEdit(match, put, after.orElse(null), before.orElse(null))));
    }
}
