package dev.suil.internal.types.source;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The part of a folder that one archive fills. Its {@code include} tells it from the other archives there.
 *
 * <p>Each archive has a stamp in the folder, and with that a list of its {@link OwnFiles}. One that is first unpacked
 * alone gets the plain stamp, and any other one that is named after its part. It keeps its stamp when others come or go.
 *
 * @param include sorted, and {@code *} for everything
 */
public record ArchivePart(String path, List<String> include) {

    private static final String INCLUDE = "include ";

    public ArchivePart {
        include = include.isEmpty() ? List.of("*") : List.copyOf(new TreeSet<>(include));
    }

    /** The id of the archive while it shares the folder. */
    public ResourceId id() {
        return new ResourceId("archive", path + " (" + String.join(", ", include) + ")");
    }

    /** A name without wildcards that both parts have. */
    public Optional<String> overlap(ArchivePart other) {
        return include.stream()
                .filter(name -> other.include.contains(name) && !name.matches(".*[*?\\[].*"))
                .findFirst();
    }

    /** The name of the stamp that is named after this part. */
    String stamp() {
        return Trees.STAMP + "-" + Bytes.of(String.join("\n", include)).sha256().substring(0, 12);
    }

    Fact<FileKey, FileState> content(String stamp) {
        return FilesSource.content(path + "/" + stamp, null);
    }

    /** The name of the stamp that the folder has for this part. */
    Optional<String> stampIn(Facts facts) {
        if (facts.has(content(stamp())) && facts.get(content(stamp())).exists()) {
            return Optional.of(stamp());
        }
        return Optional.ofNullable(facts.get(content(Trees.STAMP)).content())
                .map(text -> new String(text.toArray(), StandardCharsets.UTF_8))
                .map(text -> AnswerReader.marked(INCLUDE, text.lines().toList()))
                .filter(names -> new ArchivePart(path, names).include.equals(include))
                .map(names -> Trees.STAMP);
    }
}
