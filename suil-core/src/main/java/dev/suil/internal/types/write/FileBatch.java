package dev.suil.internal.types.write;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.write.Effect.PlacedFile;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Files in the same folder that a plan shows as one operation. The expected plans in users' module tests name it. */
public record FileBatch(List<PlacedFile> files) implements Batch {

    /** The maximum total size in bytes, since the files are kept in memory. */
    private static final int BYTES = 1 << 20;

    private static final int FILES = 500;

    /** The operation that writes {@code file}. It can join its neighbours if every {@code tar} accepts its name. */
    public static Operation writing(PlacedFile file) {
        Operation alone = file.operation(Messages.text("Operation.write", file.path()));
        return file.validate() == null
                        && file.content() instanceof NewContent.Sent sent
                        && sent.bytes().isInMemory()
                        && Tar.isName(PathScript.name(file.path()))
                ? new FileBatch(List.of(file)).on(alone)
                : alone;
    }

    public String folder() {
        return Check.parent(files.get(0).path());
    }

    @Override
    public Optional<Batch> and(Batch next) {
        if (!(next instanceof FileBatch other) || !other.folder().equals(folder())) {
            return Optional.empty();
        }
        List<PlacedFile> all = new ArrayList<>(files);
        all.addAll(other.files);
        Set<String> paths = new HashSet<>();
        long bytes = 0;
        for (PlacedFile file : all) {
            bytes += PathScript.bytes(file).length();
            if (!paths.add(file.path())) {
                return Optional.empty();
            }
        }
        return bytes > BYTES || all.size() > FILES ? Optional.empty() : Optional.of(new FileBatch(List.copyOf(all)));
    }

    @Override
    public Operation operation() {
        return on(PathScript.operation(Messages.text("JoinedFiles.write", files.size(), folder()), files));
    }
}
