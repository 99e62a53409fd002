package dev.suil.internal.step;

/** Both versions of a file's content. */
public interface ContentChange {

    /** The public form, which can take a copy of the whole file. */
    WholeContent view();

    /** Whether there is no file yet, or its content was not read. */
    boolean isNew();

    record Whole(WholeContent view) implements ContentChange {
        @Override
        public boolean isNew() {
            return view.from() == null;
        }
    }
}
