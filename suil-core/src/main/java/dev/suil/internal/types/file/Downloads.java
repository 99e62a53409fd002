package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.internal.types.removal.SetAside;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the ledger knows of the files whose {@code url} has no checksum, and has moved. The planner adds these facts, and no
 * host is asked.
 */
public final class Downloads extends BuiltInSource<ResourceId, Downloads.Old> {

    private static final Downloads INSTANCE = new Downloads();

    private Downloads() {
        super("moved download");
    }

    /**
     * @param digests the {@link PathNote#digest} of each content that suil is known to have put there
     * @param isOwn whether the plan found one of them
     */
    public record Old(List<String> digests, boolean isOwn) {}

    public static Fact<ResourceId, Old> of(ResourceId file) {
        return new Fact<>(INSTANCE, file);
    }

    /** The fact with the digest of a file that is downloaded without a checksum; empty for any other resource. */
    public static Optional<Fact<FileKey, FileState>> digestOf(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof FileResource file
                        && file.wanted() instanceof Fetched source
                        && source.isFetchedOnce()
                ? Optional.of(
                        file.existing().follow() ? FollowedFiles.digest(file.path()) : FilesSource.digest(file.path()))
                : Optional.empty();
    }

    static Operation keepingCopy(String path, Old old) {
        return SetAside.copy(Messages.text("Downloads.keep", path), "downloads", path, old.digests());
    }

    @Override
    public String script(List<ResourceId> keys) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<ResourceId, Old> parse(byte[] output, List<ResourceId> keys) {
        throw new UnsupportedOperationException();
    }
}
