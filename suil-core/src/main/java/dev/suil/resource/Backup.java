package dev.suil.resource;

import dev.suil.internal.types.contract.Backups;
import java.util.List;

/**
 * How a host saves a {@link Claim} before a resource changes it, and restores it if the apply is undone. Use a constant
 * or a factory; do not implement this interface. With a constant, a path that did not exist is removed again.
 *
 * <pre>{@code Claim.path("/etc/app").saved(Backup.TREE)}</pre>
 */
public interface Backup {

    /** The resource does not change it, or another of its claims saves it. */
    Backup NOTHING = Backups.Copy.NOTHING;

    /** A file or link, or the owner and mode of a folder. */
    Backup PATH = Backups.Copy.PATH;

    /** Like {@link #PATH}, and the owner and mode of the folder that contains it. */
    Backup PATH_AND_FOLDER = Backups.Copy.PATH_AND_FOLDER;

    /** The file that the path leads to. */
    Backup TARGET = Backups.Copy.TARGET;

    /** A folder with everything in it, up to 64 MiB and 10,000 files. */
    Backup TREE = Backups.Copy.TREE;

    /** The owners of everything in a folder, and the modes of the folders. */
    Backup OWNERS = Backups.Copy.OWNERS;

    /** Whether a unit runs, and whether it starts at boot. */
    Backup UNIT = Backups.Copy.UNIT;

    /** The account files, such as {@code /etc/passwd}. */
    Backup ACCOUNTS = Backups.Copy.ACCOUNTS;

    /** The list of installed packages. Removed packages are installed again; other changes are only listed. */
    Backup PACKAGES = Backups.Copy.PACKAGES;

    /**
     * POSIX sh code that defines the functions {@code save} and {@code restore}. They run as root with {@code set -e},
     * and must not contain a secret. If one fails, the claim is listed as not undone.
     * It is restored after the files and before the services.
     *
     * <ul>
     *   <li>{@code save} runs once in an apply, before the first change. It can write to the private file
     *       {@code $saved}.
     *   <li>{@code restore} may run more than once. {@code $booting} is not empty if the host is starting and has no
     *       services yet. {@code left TEXT} lists a part that it could not restore.
     *   <li>{@code forget}, if defined, runs when the copy is no longer needed.
     * </ul>
     *
     * @param arguments the arguments of each function
     */
    static Backup script(String code, String... arguments) {
        return new Backups.Script(code, List.of(arguments), false);
    }

    /**
     * A change that cannot be undone.
     *
     * @param what how the undo lists it
     */
    static Backup impossible(String what) {
        return new Backups.Impossible(what);
    }

    /** Returns a {@link #script} that is restored after the services, if starting them can change the object again. */
    Backup afterServices();
}
