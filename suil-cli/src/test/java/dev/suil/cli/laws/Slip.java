package dev.suil.cli.laws;

/**
 * One mistake in a workspace that worked.
 *
 * @param place the file or folder in which it was made
 * @param what what was done there
 * @param result the workspace with the mistake
 */
public record Slip(Kind kind, String place, String what, WorkspaceText result) {

    /** The ways to make a mistake. */
    public enum Kind {
        MISSPELT_KEY,
        MISSPELT_FILE_NAME,
        /** The name of a thing on the host, such as a package, a unit or a user. */
        MISSPELT_NAME,
        EMPTY_FILE,
        DROPPED_LINE,
        INDENTED_LINE,
        /** A name is changed wherever it stands. */
        RENAMED,
        /** An item goes to another module, or a key to another layer. */
        MOVED
    }

    /** Whether the input itself shows that this is a mistake. A dropped line or another name can be intended. */
    public boolean isEvident() {
        return switch (kind) {
            case MISSPELT_KEY, MISSPELT_FILE_NAME -> true;
            case EMPTY_FILE -> place.matches("data/(roles|modules)/.*|modules/.*/module\\.yaml");
            case MISSPELT_NAME, DROPPED_LINE, INDENTED_LINE, RENAMED, MOVED -> false;
        };
    }

    @Override
    public String toString() {
        return place + ": " + what;
    }
}
