package dev.suil.internal.step;

import dev.suil.resource.Change;

/** Both versions of a file's content. */
public interface ContentChange {

    /** The public form, which can take a copy of the whole file. */
    Change.Content view();

    /** Whether there is no file yet, or its content was not read. */
    boolean isNew();

    record Whole(Change.Content view) implements ContentChange {
        @Override
        public boolean isNew() {
            return view.from() == null;
        }
    }
}
