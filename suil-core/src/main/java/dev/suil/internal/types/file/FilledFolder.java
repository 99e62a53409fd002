package dev.suil.internal.types.file;

/** A resource that declares a directory together with its content. */
public interface FilledFolder {

    /** The directory itself, without {@code purge}. */
    DirectoryResource folder();

    /** Whether it removes what no resource declares. */
    boolean purge();
}
