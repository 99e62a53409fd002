package dev.suil.internal.types.paths;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.resource.Bytes;
import dev.suil.resource.HostFile;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What exists at a path. Links are not followed, except by {@link FollowedFiles}.
 *
 * @param mode the permission bits, including set-user-id, set-group-id and sticky
 * @param size in bytes
 * @param sha256 64 hex digits; null if this is not a regular file or the digest was not requested
 * @param content null if it was not sent: not a regular file, not requested, already in the desired state, larger than
 *     {@link FilesSource#CONTENT_LIMIT}, or the total limit was reached
 * @param target the target of a link, as written in it; for a followed path, where it leads; for a refused path, the
 *     reason; otherwise null
 * @param text the content for edits, which so parse it only once
 * @param real the path without the links above it; null if there are none, or if this state is predicted. It is no part
 *     of equality
 */
public record FileState(
        Type type,
        int mode,
        Ident owner,
        Ident group,
        long size,
        @Nullable String sha256,
        @Nullable Bytes content,
        @Nullable String target,
        @Nullable TextFile text,
        @Nullable String real)
        implements HostFile {

    /** The state of a path that does not exist. */
    public static final FileState ABSENT =
            new FileState(Type.ABSENT, 0, new Ident(null, null), new Ident(null, null), 0, null, null, null);

    /** The state of a path that does not exist now, but may exist after the operations planned so far. */
    public static final FileState UNKNOWN =
            new FileState(Type.UNKNOWN, 0, new Ident(null, null), new Ident(null, null), 0, null, null, null);

    /** The kind of file at a path. */
    public enum Type {
        ABSENT,
        FILE,
        DIRECTORY,
        LINK,
        /** A device, socket or pipe. */
        SPECIAL,
        /** Known only after the operations planned so far, or not read because suil refused to read it. */
        UNKNOWN;

        /** @param mode as {@code stat -c %f} prints it */
        public static Type ofMode(int mode) {
            return switch (mode & 0170000) {
                case 0100000 -> FILE;
                case 0040000 -> DIRECTORY;
                case 0120000 -> LINK;
                default -> SPECIAL;
            };
        }

        /** The name shown to the user, such as {@code file}. */
        @Override
        public String toString() {
            return shown().toString();
        }

        private CharSequence shown() {
            return this == UNKNOWN ? Message.of("Change.unknown") : name().toLowerCase(Locale.ROOT);
        }

        public StepChange becoming(Type wanted) {
            Aspect aspect = wanted == ABSENT
                    ? Aspect.REMOVAL
                    : this == ABSENT || this == UNKNOWN ? Aspect.CREATION : Aspect.OTHER;
            return StepChange.of(aspect, "type", shown(), wanted.shown());
        }
    }

    public FileState(
            Type type,
            int mode,
            Ident owner,
            Ident group,
            long size,
            @Nullable String sha256,
            @Nullable Bytes content,
            @Nullable String target) {
        this(
                type,
                mode,
                owner,
                group,
                size,
                sha256,
                content,
                target,
                content == null ? null : new TextFile(content),
                null);
    }

    /** The result of an edit is digested only on demand. */
    @Override
    public @Nullable String sha256() {
        return sha256 == null && content != null ? content.sha256() : sha256;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileState that
                && type == that.type
                && mode == that.mode
                && owner.equals(that.owner)
                && group.equals(that.group)
                && size == that.size
                && Objects.equals(target, that.target)
                && Objects.equals(content, that.content)
                && (Objects.equals(sha256, that.sha256) || Objects.equals(sha256(), that.sha256()));
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, mode, size, target);
    }

    /** A path that was not read because it leads through a link that another user can change. */
    public static FileState refused(String why) {
        return new FileState(Type.UNKNOWN, 0, UNKNOWN.owner, UNKNOWN.group, 0, null, null, why.strip());
    }

    /** The reason why suil refused to read this path; null if it did not refuse. */
    public @Nullable String refusal() {
        return type == Type.UNKNOWN ? target : null;
    }

    /** A new link, which belongs to root. */
    public static FileState link(String target) {
        Ident root = new Ident("root", 0L);
        return new FileState(Type.LINK, 0777, root, root, target.length(), null, null, target);
    }

    /** True if something exists at the path, or may exist. */
    @Override
    public boolean exists() {
        return type != Type.ABSENT;
    }

    @Override
    public boolean isFile() {
        return type == Type.FILE;
    }

    @Override
    public boolean isDirectory() {
        return type == Type.DIRECTORY;
    }

    @Override
    public Optional<String> linkTarget() {
        return Optional.ofNullable(type == Type.LINK ? target : null);
    }

    @Override
    public String ownerName() {
        return owner.shown();
    }

    @Override
    public String groupName() {
        return group.shown();
    }

    @Override
    public boolean holds(Bytes bytes) {
        return bytes.sha256().equals(sha256());
    }

    @Override
    public Optional<Bytes> bytes() {
        return Optional.ofNullable(content);
    }

    /** Returns a copy with {@code path} as the resolved target. */
    public FileState at(String path) {
        return new FileState(type, mode, owner, group, size, sha256, content, path);
    }

    FileState withReal(String path) {
        return new FileState(type, mode, owner, group, size, sha256, content, target, text, path);
    }

    /** @param path the path at which it was read */
    public String realOr(String path) {
        return real == null ? path : real;
    }

    /** Returns a copy with the given content. */
    public FileState withContent(Bytes bytes) {
        return withContent(new TextFile(bytes));
    }

    public FileState withContent(TextFile file) {
        Bytes bytes = file.bytes();
        return bytes.size() > FilesSource.CONTENT_LIMIT
                ? new FileState(type, mode, owner, group, bytes.size(), bytes.sha256(), null, target)
                : new FileState(type, mode, owner, group, bytes.size(), null, bytes, target, file, null);
    }

    /** The mode as four octal digits. */
    public String modeText() {
        return modeText(mode);
    }

    /** {@code mode} as four octal digits. */
    public static String modeText(int mode) {
        String digits = Integer.toOctalString(mode);
        return "0".repeat(Math.max(0, 4 - digits.length())) + digits;
    }
}
