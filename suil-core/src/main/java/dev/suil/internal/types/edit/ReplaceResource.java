package dev.suil.internal.types.edit;

import dev.suil.resource.Resource;

/** All matches of an expression in a text file. */
public record ReplaceResource(EditedFile file, ReplaceEdit edit) implements EditResource {

    @Override
    public Resource in(EditedFile file) {
        return new ReplaceResource(file, edit);
    }
}
