package dev.suil.internal.types.folder;

import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.folder.FolderListings.Found;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides the owner, group and mode of each path in a synced folder. A nearer declaration of them wins. */
final class CopiedAttributes {

    private static final int SETUID = 04000;
    private static final int SETGID = 02000;

    private final Attributes declared;
    private final Attributes inherited;
    private final @Nullable Mode fileMode;
    private final long uid;
    private final long gid;
    private final Map<String, List<PathAttributes>> nearer = new HashMap<>();

    CopiedAttributes(SyncedFolder folder, Facts facts) {
        this.declared = folder.declared();
        this.inherited = folder.inherited();
        this.fileMode = folder.fileMode();
        this.uid = id(Accounts.Kind.USER, declared.owner(), facts);
        this.gid = id(Accounts.Kind.GROUP, declared.group(), facts);
        for (PathAttributes set : folder.nearer()) {
            if (!set.path().equals(folder.path())) {
                nearer.computeIfAbsent(set.path().substring(folder.path().length() + 1), any -> new ArrayList<>())
                        .add(set);
            }
        }
    }

    static List<Fact<?, ?>> reads(Attributes declared) {
        List<Fact<?, ?>> reads = new ArrayList<>();
        if (declared.owner() != null) {
            reads.add(Accounts.of(Accounts.Kind.USER, declared.owner()));
        }
        if (declared.group() != null) {
            reads.add(Accounts.of(Accounts.Kind.GROUP, declared.group()));
        }
        return reads;
    }

    /** Negative if no file can have it yet. */
    private static long id(Accounts.Kind kind, @Nullable String account, Facts facts) {
        if (account == null) {
            return -1;
        }
        Long number = Ident.of(account).id();
        if (number == null) {
            number = Ident.of(facts.get(Accounts.of(kind, account)).id()).id();
        }
        return number == null ? -1 : number;
    }

    /** What other declarations set for {@code name}. */
    private Attributes others(String name, boolean folder) {
        Attributes all = Attributes.ANY;
        for (String at = nearer.isEmpty() ? "" : name; !at.isEmpty(); at = SourceTree.parent(at)) {
            for (PathAttributes set : nearer.getOrDefault(at, List.of())) {
                Attributes own = set.attributes();
                if (set.deep() || at.equals(name)) {
                    all = all.or(new Attributes(own.owner(), own.group(), folder || !set.deep() ? own.mode() : null));
                }
            }
        }
        return all;
    }

    /** What has to change in a path that has the type of its source. A file gets the rest from the one that it replaces. */
    Attributes missing(String name, SourceTree.Entry source, Found is) {
        Attributes others = others(name, source.isFolder());
        String owner = others.owner() != null || is.uid() == uid ? null : declared.owner();
        String group = others.group() != null || is.gid() == gid ? null : declared.group();
        int mode = is.mode();
        if (others.mode() == null && source.isFolder() && declared.mode() != null) {
            mode = new Mode(declared.mode()).of(mode, true);
        } else if (others.mode() == null && source.type() == Type.FILE) {
            // A program never starts to run as its new owner or group.
            mode = ofFile(source, mode & ~(owner == null ? 0 : SETUID) & ~(group == null ? 0 : SETGID));
        }
        boolean newOwners = owner != null || group != null;
        boolean isFile = source.type() == Type.FILE;
        boolean setsMode = mode != is.mode() || newOwners && isFile && (mode & (SETUID | SETGID)) != 0;
        return !newOwners && !setsMode
                ? Attributes.ANY
                : new Attributes(
                        owner,
                        group,
                        setsMode ? FileState.modeText(mode) : null,
                        newOwners && isFile && (is.mode() & 0111) != 0);
    }

    /**
     * The attributes of a new path. The owner of a nearer declaration may not exist yet, so that one sets it.
     *
     * @param above the nearest folder above it that exists, unless that is the top
     */
    Attributes fresh(String name, SourceTree.Entry source, @Nullable Found above) {
        Attributes others = others(name, source.isFolder());
        Attributes own = declared.or(inherited);
        String group = others.group() == null ? own.group() : null;
        boolean passesGroup = above != null && (above.mode() & SETGID) != 0;
        if (above != null && passesGroup && group == null) {
            group = Long.toString(above.gid());
        }
        String stated = others.mode() != null || !source.isFolder() ? others.mode() : declared.mode();
        String mode = null;
        if (source.type() == Type.FILE) {
            int usual = ofFile(source, 0644);
            mode = FileState.modeText(stated == null ? usual : new Mode(stated).of(usual, false));
        } else if (source.isFolder() && (stated != null || passesGroup)) {
            mode = FileState.modeText(new Mode(Objects.requireNonNullElse(stated, "g+s")).of(0755, true));
        }
        return new Attributes(others.owner() == null ? own.owner() : null, group, mode);
    }

    /** Predicts a path that gets the attributes {@code set}. */
    Found after(SourceTree.Entry source, @Nullable Found before, Attributes set) {
        Found is = before != null && before.type() == source.type()
                ? before
                : new Found(source.type(), 0755, 0, 0, "", "");
        String mode = set.mode();
        return new Found(
                source.type(),
                mode == null ? is.mode() : Integer.parseInt(mode, 8),
                set.owner() == null ? is.uid() : uid,
                set.group() == null ? is.gid() : gid,
                source.isFolder()
                        ? "folder"
                        : source.type() == Type.LINK
                                ? "link-"
                                : source.content().sha256(),
                source.target());
    }

    /** Whoever can read an executable file can run it. Only {@code file_mode} makes any other file executable. */
    private int ofFile(SourceTree.Entry source, int before) {
        int mode = source.executable() ? executable(before) : before & ~0111;
        mode = fileMode == null ? mode : fileMode.of(mode, false);
        return source.executable() ? executable(mode) : mode;
    }

    private static int executable(int mode) {
        return (mode & 0100) != 0 ? mode : mode | (mode & 0444) >> 2;
    }
}
