package dev.suil.internal.types.paths;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.Ident;
import dev.suil.resource.Fact;
import dev.suil.resource.Mode;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The desired owner, group and mode. Null values are left unchanged.
 *
 * @param owner a user's name or number
 * @param group a group's name or number
 * @param mode four octal digits, or a change such as {@code u+x}, as in {@link Mode}
 * @param program true for an existing program, which keeps the special rights that {@code chown} would clear
 */
public record Attributes(
        @Nullable String owner,
        @Nullable String group,
        @Nullable String mode,
        boolean program) {

    /** Leaves everything unchanged. */
    public static final Attributes ANY = new Attributes(null, null, null);

    public Attributes(@Nullable String owner, @Nullable String group, @Nullable String mode) {
        this(owner, group, mode, false);
    }

    /** Whether the mode keeps some users from reading a file that would have the default mode. */
    public boolean hidesFile() {
        return mode != null && (new Mode(mode).of(0644, false) & 044) != 044;
    }

    /** For a new file that cannot get its owner or group yet. These attributes, set later, give the same result. */
    public Attributes withoutAccounts() {
        return new Attributes(null, null, mode == null || Character.isDigit(mode.charAt(0)) ? "go-rwx" : mode);
    }

    /** Returns a copy for the existing file {@code before}, which may be a program with special rights. */
    public Attributes keepingRights(FileState before) {
        return new Attributes(owner, group, mode, (owner != null || group != null) && (before.mode() & 06111) != 0);
    }

    /** The mode that {@code before} keeps. A program never starts to run as its new owner or group. */
    private int keptMode(FileState before) {
        boolean file = before.type() == FileState.Type.FILE;
        int setuid = file && owner != null && !before.owner().is(owner) ? 04000 : 0;
        int setgid = file && group != null && !before.group().is(group) && (before.mode() & 010) != 0 ? 02000 : 0;
        return before.mode() & ~setuid & ~setgid;
    }

    /**
     * Returns these attributes with inherited values filled in. A missing owner or group comes from the nearest
     * directory above {@code path} that has {@code recurse}: its owner and group apply to everything in it, including
     * new files.
     */
    public Attributes in(String path, Set<Fact<?, ?>> asked) {
        Attributes all = this;
        for (Trees.Key above : AskedFacts.recursive(asked)) {
            if (path.startsWith(above.path() + "/")) {
                all = new Attributes(
                        all.owner != null || AskedFacts.isDeclared(asked, path, Attributes::owner)
                                ? all.owner
                                : above.owner(),
                        all.group != null || AskedFacts.isDeclared(asked, path, Attributes::group)
                                ? all.group
                                : above.group(),
                        mode);
            }
        }
        return all;
    }

    /**
     * Returns a copy with the mode resolved to octal digits, relative to {@code before} or, for a new path, to
     * {@code newMode}.
     */
    public Attributes on(FileState before, FileState.Type type, String newMode) {
        if (mode == null) {
            return this;
        }
        int is = before.type() == type ? before.mode() : Integer.parseInt(newMode, 8);
        int then = new Mode(mode).of(is, type == FileState.Type.DIRECTORY);
        return new Attributes(owner, group, FileState.modeText(then));
    }

    /** Returns these attributes, using {@code mode} if no mode is set. */
    public Attributes or(String mode) {
        return this.mode != null ? this : new Attributes(owner, group, mode);
    }

    /** Returns these attributes, with those of {@code others} in place of the missing ones. */
    public Attributes or(Attributes others) {
        return new Attributes(
                owner != null ? owner : others.owner,
                group != null ? group : others.group,
                mode != null ? mode : others.mode);
    }

    /**
     * The differences from {@code state}. The mode must be in octal digits. For a missing path, every attribute
     * differs.
     */
    public List<StepChange> changes(FileState state) {
        List<StepChange> changes = new ArrayList<>();
        boolean is = state.exists();
        if (mode != null && !(is && state.modeText().equals(mode))) {
            changes.add(StepChange.of(Aspect.MODE, "mode", is ? state.modeText() : null, mode));
        }
        if (owner != null && !(is && state.owner().is(owner))) {
            changes.add(StepChange.of(Aspect.OWNER, "owner", is ? state.owner().shown() : null, owner));
        }
        if (group != null && !(is && state.group().is(group))) {
            changes.add(StepChange.of(Aspect.OWNER, "group", is ? state.group().shown() : null, group));
        }
        return changes;
    }

    /** Script lines that set these attributes for {@code word}, a shell word. The mode must be in octal digits. */
    public String script(String word) {
        StringBuilder script = new StringBuilder();
        if (owner != null || group != null) {
            String owners = (owner == null ? "" : owner) + (group == null ? "" : ":" + group);
            script.append(program ? chownFunction() + "suil_chown " : "chown -h ")
                    .append(Sh.quote(owners))
                    .append(' ')
                    .append(word)
                    .append('\n');
        }
        if (mode != null) {
            // chmod runs after chown, because chown may clear the set-user-id bit. For a directory, chmod with four
            // digits keeps special bits that are already set. Five digits set all bits exactly.
            script.append("chmod 0").append(mode).append(' ').append(word).append('\n');
        }
        return script.toString();
    }

    /**
     * Predicts the state after these attributes are applied to {@code before}, or to a new path with {@code newMode}.
     */
    public FileState predict(FileState.Type type, FileState before, String newMode) {
        boolean kept = before.type() == type;
        int is = kept ? keptMode(before) : Integer.parseInt(newMode, 8);
        Ident root = new Ident("root", 0L);
        return new FileState(
                type,
                mode == null ? is : new Mode(mode).of(is, type == FileState.Type.DIRECTORY),
                owner != null ? known(owner, before.owner(), kept) : kept ? before.owner() : root,
                group != null ? known(group, before.group(), kept) : kept ? before.group() : root,
                kept ? before.size() : 0,
                kept ? before.sha256() : null,
                kept ? before.content() : null,
                null);
    }

    /** The state of an entry after these attributes are applied recursively. The mode applies only to folders. */
    public FileState over(FileState is) {
        int predicted =
                mode != null && is.type() == FileState.Type.DIRECTORY ? new Mode(mode).of(is.mode(), true) : is.mode();
        return new FileState(
                is.type(),
                predicted,
                owner != null ? known(owner, is.owner(), true) : is.owner(),
                group != null ? known(group, is.group(), true) : is.group(),
                is.size(),
                is.sha256(),
                is.content(),
                is.target());
    }

    /** Both name and number are known only if the owner does not change. */
    private static Ident known(String wanted, Ident before, boolean kept) {
        return kept && before.is(wanted) ? before : Ident.of(wanted);
    }

    /** The fields of an item of {@code type} with these attributes. The caller may add more. */
    public Map<String, Object> fields(String type, String path) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(type, path);
        Optional.ofNullable(owner).ifPresent(value -> fields.put("owner", value));
        Optional.ofNullable(group).ifPresent(value -> fields.put("group", value));
        Optional.ofNullable(mode).ifPresent(value -> fields.put("mode", value));
        return fields;
    }

    /** Defines the shell function {@code suil_chown}. */
    public static String chownFunction() {
        return Bundled.script(Attributes.class, "chown.sh");
    }
}
