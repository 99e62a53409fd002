package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a step means to the reader of a report, which folds and counts steps by it. Each type states its own. */
public enum StepRole {
    /** The whole content of a file. */
    FILE,
    /** A part of a file. */
    EDIT,
    FOLDER,
    PACKAGE,
    SERVICE,
    KERNEL_SETTING,
    /** The firewall itself. */
    FIREWALL,
    FIREWALL_RULE,
    /** An account, a key or a database. Users name each of these, so no summary of a module hides it. */
    NAMED,
    COMMAND,
    /** It only asks the host. */
    CHECK,
    HANDLER,
    /** In a diff, a node itself. */
    NODE,
    /** In a diff, a module as a whole. */
    MODULE,
    /** In a diff, the values of a module that the commit has written. */
    VALUES,
    OTHER;

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
