package dev.suil.resource;

import java.util.Optional;

/** What is at a path on a host. Links are not followed. {@link HostFiles} has the facts that answer with this. */
public interface HostFile {

    /** True if something is there, or may be there after earlier operations. */
    boolean exists();

    boolean isFile();

    boolean isDirectory();

    /** The target as it is written in the link; empty if this is not a link. */
    Optional<String> linkTarget();

    /** The permission bits. */
    int mode();

    /** The owner's name, or the number if it has no name. */
    String ownerName();

    /** The group's name, or the number if it has no name. */
    String groupName();

    /** The size in bytes. */
    long size();

    /** Whether this is a file with exactly this content, of any size. Needs {@link HostFiles#content}. */
    boolean holds(Bytes bytes);

    /**
     * The content, if {@link HostFiles#content} asked for it and it has at most 256 KiB. Never treat an existing file
     * whose content was not read as empty.
     */
    Optional<Bytes> bytes();
}
