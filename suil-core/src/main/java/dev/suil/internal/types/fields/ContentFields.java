package dev.suil.internal.types.fields;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;
import java.util.stream.Stream;

/** The three fields that can set the content of a file, or of a part of it. */
public record ContentFields(
        @Description("The content.") Optional<Bytes> content,

        @Description("The content, from a template in the module's `templates/`.")
        Optional<String> template,

        @Description("The content, from a file in the module's `files/`.")
        Optional<String> source) {

    public ContentFields {
        if (Stream.of(content, template, source).filter(Optional::isPresent).count() > 1) {
            throw new BadResource(Messages.text("ContentFields.conflictingSources"));
        }
    }

    /** Like {@link #bytes}, but a large {@code source} stays on the disk. */
    public Optional<Bytes> ofAnySize(ModuleFiles files) {
        return source.map(files::moduleBytes).or(() -> bytes(files));
    }

    /** The content; empty if none is set. */
    public Optional<Bytes> bytes(ModuleFiles files) {
        return content.or(() -> template.map(name -> ReadContent.rendered(files, name)))
                .or(() -> source.map(files::moduleFile).map(Bytes::of));
    }
}
