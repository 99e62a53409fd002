package dev.suil.internal.types.write;

import dev.suil.internal.types.lines.FileEdit;
import dev.suil.resource.Bytes;
import org.jspecify.annotations.Nullable;

/** Where a file that is placed gets its content from. */
public sealed interface NewContent {

    /** The content is the input of the operation. */
    record Sent(Bytes bytes) implements NewContent {
        /** Larger content may arrive as a stream, which can break off. */
        public static final int LARGE = 1 << 20;

        public boolean isStreamed() {
            return !bytes.isInMemory() && bytes.length() > LARGE;
        }
    }

    /** The host makes the content of {@code $path}: {@code script} runs in a private folder, and writes {@code $tmp}. */
    record Produced(String script, @Nullable Bytes input) implements NewContent {

        public Produced(String script) {
            this(script, null);
        }
    }

    /**
     * The result of an edit. The host takes it only if the file still has the content {@code before}.
     *
     * @param create true if the edit may create the file
     * @param before null if there is no file
     * @param after null if the file is not known yet, so that the edit has to be planned again
     */
    record Edited(
            FileEdit edit,
            boolean create,
            @Nullable Bytes before,
            @Nullable Bytes after) implements NewContent {

        /** Whether the file must stay as it is, as in a forced run. */
        public boolean isDone() {
            return before == null ? edit.removes() : before.equals(after);
        }
    }

    /** A file keeps its content, and only gets its attributes. A new file is empty. */
    record Untouched() implements NewContent {}
}
