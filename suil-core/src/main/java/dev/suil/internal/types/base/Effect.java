package dev.suil.internal.types.base;

import dev.suil.resource.Batch;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What an operation does, as data. An apply can then do the work of several operations in one. */
public sealed interface Effect {

    /** Where the path is free, it gets a file with {@code content}, a link to {@code target}, or else a folder. */
    record NewPath(
            String path,
            Attributes attributes,
            @Nullable Bytes content,
            @Nullable String target) implements Effect {}

    /**
     * An edit of a text file.
     *
     * @param before null if there is no file
     * @param fresh the attributes of a new file
     */
    record Edit(
            String path,
            @Nullable Bytes before,
            Bytes after,
            Attributes fresh,
            @Nullable Command validate) implements Effect {}

    /** A new user, or an edit of a file in a user's {@code .ssh}. Its script is quick, and can be repeated. */
    record Account() implements Effect {}

    /** Carries the effect of an operation through a plan, in which it joins no other. */
    record Known(Effect effect, Operation operation) implements Batch {
        @Override
        public Optional<Batch> and(Batch next) {
            return Optional.empty();
        }
    }

    /** Returns {@code operation} with this effect. */
    default Operation of(Operation operation) {
        return operation.withBatch(new Known(this, operation));
    }
}
