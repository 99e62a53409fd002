package dev.suil.internal.step;

/** Which lines of a file's diff may be shown. A file is private if other users of the host cannot read it. */
public enum Disclosure {
    /** The changed lines, and those around them. */
    PUBLIC,
    /** A private file of which a part is edited: only the lines that come and go. */
    PRIVATE_PART,
    /** A private file that is as suil wrote it: only the changed lines. */
    PRIVATE_OWN,
    /** A private file with the content of others, which is replaced: only the new lines. */
    PRIVATE_FOREIGN,
    /** Any file of a custom type that has read a private one: no lines, because new ones can have its content too. */
    PRIVATE_READ
}
