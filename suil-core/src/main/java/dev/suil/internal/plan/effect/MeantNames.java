package dev.suil.internal.plan.effect;

import dev.suil.Directory;
import dev.suil.data.Origin;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.workspace.CommonFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the comments {@code # not a typo: NAME}, on the line of an item or anywhere in {@code data/common.yaml}. */
record MeantNames(Directory directory) {

    private static final Pattern COMMENT = Pattern.compile("#\\s*not a typo:([^#]*)");

    boolean has(@Nullable Origin place, String name) {
        Stream<String> own = place == null || place.line() == 0
                ? Stream.empty()
                : lines(place.file()).skip(place.line() - 1L).limit(1);
        return Stream.concat(own, lines(CommonFile.FILE))
                .flatMap(line -> COMMENT.matcher(line).results())
                .anyMatch(comment -> (" " + comment.group(1).replace(',', ' ') + " ").contains(" " + name + " "));
    }

    /** A file outside the workspace, such as that of a module from Git, has no lines here. */
    private Stream<String> lines(String file) {
        WorkspaceData workspace = ResolvedRun.of(directory).workspace();
        if (workspace == null || !Revision.covers(file)) {
            return Stream.empty();
        }
        FileTree files = workspace.revision().files();
        try {
            return files.content(files.stored(file), Revision.LARGE).stream()
                    .flatMap(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8).lines());
        } catch (IOException e) {
            return Stream.empty(); // the item stays refused
        }
    }
}
