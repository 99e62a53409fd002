package dev.suil.internal.types.edit;

import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import org.jspecify.annotations.Nullable;

/** Lines of a text file between two marker lines. */
public record BlockResource(EditedFile file, BlockEdit edit) implements EditResource {

    /** The default marker. */
    public static final String MARKER = "# {mark} managed by suil";

    /**
     * @param marker both marker lines; {@code {mark}} becomes {@code BEGIN} in one and {@code END} in the other
     * @param content the lines between the markers; null to remove the block and its markers
     * @param anchor the position of a new block
     */
    public BlockResource(EditedFile file, String marker, @Nullable Bytes content, Anchor anchor) {
        this(file, new BlockEdit(marker, content, anchor, false, false));
    }

    @Override
    public Resource in(EditedFile file) {
        return new BlockResource(file, edit);
    }
}
