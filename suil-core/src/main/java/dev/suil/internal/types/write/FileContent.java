package dev.suil.internal.types.write;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The desired content of a whole file. */
public interface FileContent {

    /** Specifies what to read about the file at {@code path}. */
    FileKey key(String path);

    /** Other facts that show whether the file at {@code path} has this content. */
    default Set<Fact<?, ?>> reads(String path) {
        return Set.of();
    }

    /** The files on the node that the content comes from. */
    default Footprint uses() {
        return Footprint.NONE;
    }

    /** The operation's prerequisites. */
    default List<Need> needs(String path) {
        return List.of();
    }

    /** The mode of a new file, in octal digits. */
    default String newMode(Facts facts) {
        return "0644";
    }

    /**
     * The difference from the current content; empty if there is none.
     *
     * @param is the state of the file at {@code path}, or absent
     */
    Optional<StepChange> change(String path, FileState is, Facts facts);

    /** The operation that places {@code file} with this content. */
    Operation write(Effect.PlacedFile file);

    /** Predicts the state of {@code file} with this content. */
    FileState in(FileState file, Facts facts);

    /** Predicts the facts returned by {@link #reads}. */
    default Map<Fact<?, ?>, Object> predict(String path) {
        return Map.of();
    }
}
