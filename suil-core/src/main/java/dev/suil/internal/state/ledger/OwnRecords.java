package dev.suil.internal.state.ledger;

/** The records that a workspace keeps of its runs. They show what it has applied without a name and without commits. */
public interface OwnRecords {

    /** For a caller that cannot read them. It holds nothing back. */
    OwnRecords UNKNOWN = new OwnRecords() {};

    /** What a host is to store as {@link Applied#records}. */
    default String id() {
        return "";
    }

    /** Whether an apply of this workspace has declared the resource with this id. */
    default boolean show(Applied applied, String resource) {
        return true;
    }
}
