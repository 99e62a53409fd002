package dev.suil.internal.types.contract;

import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A resource that judges files which others write. No handler may use new content before it has done so. */
public interface FileCheck {

    List<String> files();

    /**
     * Why the content that the data declares would fail the check; empty if it passes, or if only the host can tell.
     *
     * @param declared gives the content of a path, if the data has it
     */
    Optional<String> objection(Function<String, Optional<Bytes>> declared, Facts facts);

    static Optional<FileCheck> of(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof FileCheck check ? Optional.of(check) : Optional.empty();
    }
}
