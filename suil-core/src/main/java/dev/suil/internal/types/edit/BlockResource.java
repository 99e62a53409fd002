package dev.suil.internal.types.edit;

import dev.suil.resource.Resource;

/** Lines of a text file between two marker lines. */
public record BlockResource(EditedFile file, BlockEdit edit) implements EditResource {

    /** The default marker. */
    public static final String MARKER = "# {mark} managed by suil";

    @Override
    public Resource in(EditedFile file) {
        return new BlockResource(file, edit);
    }
}
