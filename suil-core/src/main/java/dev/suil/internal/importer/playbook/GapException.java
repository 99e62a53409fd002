package dev.suil.internal.importer.playbook;

/** Thrown if a task cannot be translated. Its message says why, and what to write instead. */
final class GapException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    GapException(String reason) {
        super(reason, null, false, false);
    }

    static void throwIf(boolean condition, String reason) {
        if (condition) {
            throw new GapException(reason);
        }
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
