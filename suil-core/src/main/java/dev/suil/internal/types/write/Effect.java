package dev.suil.internal.types.write;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an operation does, as data. An apply can then do the work of several operations in one. */
public sealed interface Effect {

    /** A path that {@link PathScript} places. */
    sealed interface Placed extends Effect {
        String path();

        /** Whether the plan found nothing of this kind at the path. The host checks that again. */
        boolean isNew();

        default Operation operation(String summary) {
            return of(PathScript.operation(summary, List.of(this)));
        }
    }

    /**
     * @param attributes what changes in a file that is replaced, which keeps the rest
     * @param fresh the attributes of a new file
     */
    record PlacedFile(
            String path,
            boolean isNew,
            NewContent content,
            Attributes attributes,
            Attributes fresh,
            @Nullable Command validate)
            implements Placed {

        /** A file without a check, which may exist. */
        public static PlacedFile of(String path, NewContent content, Attributes attributes, Attributes fresh) {
            return new PlacedFile(path, false, content, attributes, fresh, null);
        }

        public PlacedFile with(NewContent other) {
            return new PlacedFile(path, isNew, other, attributes, fresh, validate);
        }
    }

    /** @param force true to replace a file too */
    record PlacedLink(String path, boolean isNew, String target, boolean force, Attributes attributes)
            implements Placed {}

    /** @param whole true if its resource also manages everything in it */
    record PlacedFolder(String path, boolean isNew, Attributes attributes, boolean whole) implements Placed {}

    /** @param saving the calls of the undo that save the paths which the operation of a synced folder changes */
    record Synced(Supplier<List<String>> saving) implements Effect {}

    /** A file, a link or an empty folder that pruning removes. */
    record Removed(String path, FileState.Type type) implements Effect {
        /** Returns {@code work}, whose only operation does this, with this effect. */
        public Work of(Work work) {
            return new Work(
                    work.changes(),
                    work.operations().stream().map(this::of).toList(),
                    work.predicted(),
                    work.unforeseen(),
                    work.risks());
        }
    }

    /** The script of the operation contains those of {@code parts}. */
    record Several(List<Operation> parts) implements Effect {}

    /** A new user, or an edit of a file in a user's {@code .ssh}. Its script is quick, and can be repeated. */
    record Account() implements Effect {}

    /** Work in the state folder, which runs as root even if its item has {@code as}. */
    record AsRoot() implements Effect {}

    /** Carries the effect of an operation through a plan, in which it joins no other. */
    record Known(Effect effect, Operation operation) implements Batch {
        @Override
        public Optional<Batch> and(Batch next) {
            return Optional.empty();
        }
    }

    /** Returns {@code operation} with this effect. */
    default Operation of(Operation operation) {
        return new Known(this, operation).on(operation);
    }

    /** The effects of an operation; empty if they are not known. */
    static List<? extends Effect> in(Operation operation) {
        if (ShellOperation.of(operation).batch() instanceof Known known) {
            return List.of(known.effect());
        }
        return ShellOperation.of(operation).batch() instanceof FileBatch batch ? batch.files() : List.of();
    }

    /** Whether the operation sends the result of an edit, and so can end with {@link PathScript#OUTDATED}. */
    static boolean edits(Operation operation) {
        return files(operation).anyMatch(file -> file.content() instanceof NewContent.Edited);
    }

    /** The files that the operation or its parts place. */
    static Stream<PlacedFile> files(Operation operation) {
        return in(operation).stream()
                .flatMap(effect -> effect instanceof Several several
                        ? several.parts().stream().flatMap(Effect::files)
                        : effect instanceof PlacedFile file ? Stream.of(file) : Stream.empty());
    }
}
