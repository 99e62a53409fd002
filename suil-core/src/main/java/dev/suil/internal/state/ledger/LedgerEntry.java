package dev.suil.internal.state.ledger;

import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One object that suil applied to a host, as the host remembers it.
 *
 * @param key identifies the object, such as {@code file /etc/motd}
 * @param resource the id of the resource that claimed it
 * @param name how plans show it
 * @param notifies the handlers of that resource, as written
 * @param found the note from before suil's first change, if it was {@link Provenance#CHANGED}; else how its absence showed
 * @param left what suil left, in the words of the object's own code
 * @param others other workspaces that have declared it too
 * @param holdReason why it is only listed, whatever the run; empty for no reason
 * @param leftover whether a whole run has seen that it is no longer declared
 * @param fields the {@link RecordedFields} of its resource; null if they are not known
 * @param download the digests of the last downloads without a checksum, as they arrived, with spaces between them and the
 *     newest first; empty if that one is not known. A link above the file can lead to an earlier one again
 * @param resolved which file its path led to
 */
public record LedgerEntry(
        String key,
        String resource,
        String name,
        Removal removal,
        List<String> notifies,
        Applied applied,
        Provenance provenance,
        String found,
        String left,
        List<String> others,
        String holdReason,
        boolean leftover,
        @Nullable Map<String, String> fields,
        String download,
        ResolvedPaths resolved) {

    /** The kinds of removal that name one type of path. */
    public static final List<String> OF_ONE_TYPE = List.of("file", "link", "directory");

    /** An item that runs on one node of its role made it. */
    public static final String ONCE = "once";

    /** The apply that was to change it did not record its end. */
    public static final String UNFINISHED = "unfinished";

    /** It disappeared when a lookup searched fewer nodes. */
    public static final String LOOKUP = "lookup";

    /** How the object came to the host. */
    public enum Provenance {
        CREATED,
        /** suil found it, and changed it. */
        CHANGED,
        /** suil found it as it was declared. */
        FOUND,
        UNKNOWN
    }

    /** An object of which the host has noted nothing. */
    public LedgerEntry(
            String key,
            String resource,
            String name,
            Removal removal,
            List<String> notifies,
            Applied applied,
            Provenance provenance) {
        this(
                key,
                resource,
                name,
                removal,
                notifies,
                applied,
                provenance,
                "",
                "",
                List.of(),
                "",
                false,
                null,
                "",
                ResolvedPaths.NONE);
    }

    public Removable asLeftover(NodeContext host) {
        return Removables.of(removal, host).asLeftover(provenance == Provenance.CREATED ? found : "", left);
    }

    /** The digests of all contents that suil is known to have given a file. */
    List<String> allWritten() {
        return Stream.of((download.isEmpty() ? written() : download).split(" ", -1))
                .filter(digest -> !digest.isEmpty())
                .toList();
    }

    /** The {@link #download} after one more, which has this digest. */
    public static String downloadAfter(@Nullable LedgerEntry old, String digest) {
        return old == null || old.download.isEmpty() || digest.isEmpty()
                ? digest
                : Stream.concat(Stream.of(digest), old.allWritten().stream())
                        .distinct()
                        .limit(ResolvedPaths.MOST)
                        .collect(Collectors.joining(" "));
    }

    /** The digest of the content that suil is known to have given a file; empty if there is none. */
    public String written() {
        if (!download.isEmpty()
                || !removal.kind().equals("file")
                || removal.arguments().size() < 3) {
            return download.split(" ", -1)[0];
        }
        // A file that suil has only found, or adjusted, can hold anything.
        boolean decided =
                provenance == Provenance.CREATED || removal.arguments().get(1).equals(FileRemoval.Part.CONTENT.name());
        return !decided ? "" : left.isEmpty() ? removal.arguments().get(2) : left;
    }

    public LedgerEntry withProvenance(Provenance how, String note) {
        return withPast(how, note, left, resolved);
    }

    public LedgerEntry leaving(String now) {
        return withPast(provenance, found, now, resolved);
    }

    public LedgerEntry held(String why) {
        return withOwners(applied, others, why, leftover);
    }

    /** A copy with {@code other} as its key and name, which notifies nothing. */
    public LedgerEntry named(String other) {
        return new LedgerEntry(
                other,
                other,
                other,
                removal,
                List.of(),
                applied,
                provenance,
                found,
                left,
                others,
                holdReason,
                true,
                fields,
                download,
                resolved);
    }

    /** A copy with another record of what suil has found and done. */
    LedgerEntry withPast(Provenance provenance, String found, String left, ResolvedPaths resolved) {
        return new LedgerEntry(
                key,
                resource,
                name,
                removal,
                notifies,
                applied,
                provenance,
                found,
                left,
                others,
                holdReason,
                leftover,
                fields,
                download,
                resolved);
    }

    /** As a leftover after a run on this host. */
    public LedgerEntry undeclared(NodeContext host, boolean adoptsAccess) {
        boolean adopted = !leftover && adoptsAccess && asLeftover(host).givesAccess();
        return withOwners(adopted ? applied.asAdopted() : applied, others, holdReason, true);
    }

    public LedgerEntry sharedWith(List<String> workspaces) {
        return withOwners(applied, workspaces, holdReason, leftover);
    }

    /** A copy with another record of who has declared it, and of why it stays. */
    private LedgerEntry withOwners(Applied applied, List<String> others, String holdReason, boolean leftover) {
        return new LedgerEntry(
                key,
                resource,
                name,
                removal,
                notifies,
                applied,
                provenance,
                found,
                left,
                others,
                holdReason,
                leftover,
                fields,
                download,
                resolved);
    }

    /** Whether {@code other} differs at most in its revisions. */
    boolean isSame(LedgerEntry other) {
        return key.equals(other.key)
                && resource.equals(other.resource)
                && removal.equals(other.removal)
                && notifies.equals(other.notifies)
                && applied.isSame(other.applied)
                && provenance == other.provenance
                && found.equals(other.found)
                && left.equals(other.left)
                && others.equals(other.others)
                && holdReason.equals(other.holdReason)
                && leftover == other.leftover
                && Objects.equals(fields, other.fields)
                && download.equals(other.download)
                && resolved.equals(other.resolved);
    }
}
