package dev.suil.resource;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One object in a {@link Footprint}: what it is, how much of it the resource decides, how it is saved, and how it is
 * removed.
 *
 * <p>A path is absolute, or starts with a user's home, as in {@code ~ann/.ssh/config}. The factories throw
 * {@link ResourceType.BadResource} for any other path.
 */
public final class Claim {

    /** The kind of a file, link or folder. {@code purge} keeps it, with everything below it. */
    public static final String PATH = "path";

    /** The kind of everything in a folder that no resource claims by its path. */
    public static final String ENTRIES = "entries";

    /** How much of an object a resource decides. */
    enum Share {
        WHOLE,
        PART,
        SHARED
    }

    private final String kind;
    private final String name;
    private final Share share;
    private final Backup backup;

    /** Null for the one that follows from the other fields. */
    private final @Nullable Removal removal;

    private Claim(String kind, String name, Share share, Backup backup) {
        this(kind, name, share, backup, null);
    }

    private Claim(String kind, String name, Share share, Backup backup, @Nullable Removal removal) {
        this.removal = removal;
        this.kind = kind;
        this.name = name;
        this.share = share;
        this.backup = backup;
    }

    /** A whole file, a link, or a folder without its content. A resource that removes a path claims it too. */
    public static Claim path(String path) {
        return new Claim(PATH, checked(path), Share.WHOLE, Backup.PATH);
    }

    /** A part of a file. The whole file is saved. */
    public static Claim partOf(String path) {
        return path(path).partly();
    }

    /** A path that must stay, but is not saved, such as a file that the resource only reads. */
    public static Claim uses(String path) {
        return new Claim(PATH, checked(path), Share.SHARED, Backup.NOTHING);
    }

    /** Everything in a folder that other resources do not claim.  */
    public static Claim entriesOf(String folder) {
        return new Claim(ENTRIES, checked(folder), Share.WHOLE, Backup.TREE);
    }

    /** A service, or another unit of systemd. */
    public static Claim unit(String name) {
        return new Claim("unit", name, Share.SHARED, Backup.UNIT);
    }

    public static Claim user(String name) {
        return new Claim("user", name, Share.SHARED, Backup.ACCOUNTS);
    }

    public static Claim group(String name) {
        return new Claim("group", name, Share.SHARED, Backup.ACCOUNTS);
    }

    /** A package of the host's package manager. */
    public static Claim packageNamed(String name) {
        return new Claim("package", name, Share.SHARED, Backup.PACKAGES);
    }

    /**
     * The whole of any other object, such as a database. An undo only lists it, unless it is {@link #saved}.
     *
     * @param kind a word of your choice. Claims with the same kind and name are about the same object
     */
    public static Claim of(String kind, String name) {
        return new Claim(kind, name, Share.WHOLE, Backup.impossible(kind + " " + name));
    }

    /**
     * An object that matters only to pruning, such as one right of a user. It conflicts with nothing and is not saved.
     *
     * @param kind a word of your choice. With {@code name}, it identifies the object on the host and in plans
     */
    public static Claim thing(String kind, String name, Removal removal) {
        return new Claim(kind, name, Share.SHARED, Backup.NOTHING, removal);
    }

    /** The object that a resource's id names. Two resources with one id are compared anyway, so it is shared. */
    public static Claim of(ResourceId id) {
        return of(id.type(), id.name()).shared();
    }

    /** For {@link Resource#fills} and {@link Resource#edits}, which may return any text. */
    static Claim unchecked(String path, Share share) {
        String plain = path.replaceAll("/+", "/").replaceFirst("(?<=.)/\\z", "");
        return isPath(plain)
                ? new Claim(PATH, plain, share, Backup.PATH)
                : new Claim(PATH, path, share, Backup.impossible(path));
    }

    /** Returns a copy that {@link #isPart}. */
    public Claim partly() {
        return new Claim(kind, name, Share.PART, backup, removal);
    }

    /** Returns a copy that {@link #isShared}. */
    public Claim shared() {
        return new Claim(kind, name, Share.SHARED, backup, removal);
    }

    /** Returns a copy that is saved and restored with {@code backup}. */
    public Claim saved(Backup backup) {
        if (!(backup instanceof Backups)) {
            throw new IllegalArgumentException("use a constant or a factory of Backup");
        }
        boolean ofPath = backup instanceof Backups.Copy copy && copy.isOfPath();
        return new Claim(kind, ofPath ? checked(name) : name, share, backup, removal);
    }

    /** Returns a copy that pruning takes back with {@code removal}. */
    public Claim removed(Removal removal) {
        return new Claim(kind, name, share, backup, removal);
    }

    /**
     * How pruning takes it back. By default suil removes a whole path, a unit or a package that it created, ignores a
     * shared path, and cannot take back anything else.
     */
    public Removal removal() {
        if (removal != null) {
            return removal;
        }
        return switch (kind) {
            case PATH ->
                share == Share.SHARED
                        ? Removal.NONE
                        : share == Share.WHOLE && name.startsWith("/") && isPath(name)
                                ? Removal.of(PATH, name)
                                : Removal.IMPOSSIBLE;
            case ENTRIES -> share == Share.WHOLE ? Removal.CLEARED : Removal.IMPOSSIBLE;
            case "unit" -> backup == Backup.UNIT ? Removal.of(kind, name) : Removal.IMPOSSIBLE;
            case "package" -> backup == Backup.PACKAGES ? Removal.of(kind, name) : Removal.IMPOSSIBLE;
            case "user", "group" -> backup instanceof Backups.Impossible ? Removal.IMPOSSIBLE : Removal.of(kind, name);
            default -> Removal.IMPOSSIBLE;
        };
    }

    public String kind() {
        return kind;
    }

    public String name() {
        return name;
    }

    /** Whether the resource decides all of the object. No other resource may then claim it as a whole or in part. */
    public boolean isWhole() {
        return share == Share.WHOLE;
    }

    /** Whether the resource decides a part, such as a line. Other resources can claim other parts. */
    public boolean isPart() {
        return share == Share.PART;
    }

    /** Whether the resource uses or changes the object, but never conflicts with another resource. */
    public boolean isShared() {
        return share == Share.SHARED;
    }

    public Backup backup() {
        return backup;
    }

    private static String checked(String path) {
        if (!isPath(path)) {
            throw new ResourceType.BadResource(Messages.text("Claim.invalidPath", path));
        }
        return path;
    }

    private static boolean isPath(String path) {
        if (!(path.startsWith("/") || (path.startsWith("~") && path.length() > 1 && !path.startsWith("~/")))
                || path.indexOf('\0') >= 0) {
            return false;
        }
        for (int slash = path.indexOf('/'), next; slash >= 0; slash = next) {
            next = path.indexOf('/', slash + 1);
            int length = (next < 0 ? path.length() : next) - slash - 1;
            if (length <= 2 && path.regionMatches(slash + 1, "..", 0, length)) {
                return path.equals("/");
            }
        }
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Claim that
                && kind.equals(that.kind)
                && name.equals(that.name)
                && share == that.share
                && backup.equals(that.backup)
                && Objects.equals(removal, that.removal);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, name, share);
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
